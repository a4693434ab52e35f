name: Compute Engine Persistent Disk
provisioners: [pd.csi.storage.gke.io, kubernetes.io/gce-pd]
# GKE runs the controller plugin in its control plane, where kubectl cannot read the log.
node_logs: kubectl logs -n kube-system -l k8s-app=gcp-compute-persistent-disk-csi-driver -c gce-pd-driver --tail=100
