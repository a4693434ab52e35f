name: NFS
provisioners:
  - nfs.csi.k8s.io
  - k8s-sigs.io/nfs-subdir-external-provisioner
  - cluster.local/nfs-subdir-external-provisioner
  - fuseim.pri/ifs
controller_logs: kubectl logs -n kube-system -l app=csi-nfs-controller -c nfs --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-nfs-node -c nfs --tail=100
