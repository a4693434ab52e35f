name: Amazon FSx for Lustre
provisioners: [fsx.csi.aws.com]
controller_logs: kubectl logs -n kube-system -l app=fsx-csi-controller -c fsx-plugin --tail=100
node_logs: kubectl logs -n kube-system -l app=fsx-csi-node -c fsx-plugin --tail=100
