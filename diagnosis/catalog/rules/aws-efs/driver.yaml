name: Amazon EFS
provisioners: [efs.csi.aws.com]
controller_logs: kubectl logs -n kube-system -l app=efs-csi-controller -c efs-plugin --tail=100
node_logs: kubectl logs -n kube-system -l app=efs-csi-node -c efs-plugin --tail=100
