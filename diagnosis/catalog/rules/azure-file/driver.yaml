name: Azure Files
provisioners: [file.csi.azure.com, kubernetes.io/azure-file]
controller_logs: kubectl logs -n kube-system -l app=csi-azurefile-controller -c azurefile --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-azurefile-node -c azurefile --tail=100
