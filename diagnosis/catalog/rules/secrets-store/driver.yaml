name: Secrets Store CSI Driver
provisioners: [secrets-store.csi.k8s.io]
node_logs: kubectl logs -n kube-system -l 'app in (secrets-store-csi-driver,csi-secrets-store)' -c secrets-store --tail=100
