name: Google Cloud Filestore
provisioners: [filestore.csi.storage.gke.io]
# GKE runs the controller plugin in its control plane, where kubectl cannot read the log.
node_logs: kubectl logs -n kube-system -l k8s-app=gcp-filestore-csi-driver -c gcp-filestore-driver --tail=100
