name: Linode Block Storage
provisioners: [linodebs.csi.linode.com]
controller_logs: kubectl logs -n kube-system -l app=csi-linode-controller -c csi-linode-plugin --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-linode-node -c csi-linode-plugin --tail=100
