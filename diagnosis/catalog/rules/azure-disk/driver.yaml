name: Azure Disk
provisioners: [disk.csi.azure.com, kubernetes.io/azure-disk]
controller_logs: kubectl logs -n kube-system -l app=csi-azuredisk-controller -c azuredisk --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-azuredisk-node -c azuredisk --tail=100
