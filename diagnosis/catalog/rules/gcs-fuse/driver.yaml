name: Cloud Storage FUSE
provisioners: [gcsfuse.csi.storage.gke.io]
node_logs: kubectl logs -n kube-system -l k8s-app=gcs-fuse-csi-driver -c gcs-fuse-csi-driver --tail=100
