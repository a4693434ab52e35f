name: Azure Blob Storage
provisioners: [blob.csi.azure.com]
controller_logs: kubectl logs -n kube-system -l app=csi-blob-controller -c blob --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-blob-node -c blob --tail=100
