name: Ceph
provisioners:
  - rbd.csi.ceph.com
  - cephfs.csi.ceph.com
  - rook-ceph.rbd.csi.ceph.com
  - rook-ceph.cephfs.csi.ceph.com
  - openshift-storage.rbd.csi.ceph.com
  - openshift-storage.cephfs.csi.ceph.com
  - kubernetes.io/rbd
  - kubernetes.io/cephfs
# Rook's default namespace and labels, with and without the Ceph CSI operator. The RBD and CephFS
# plugins have different container names.
controller_logs: kubectl logs -n rook-ceph -l 'app in (rook-ceph.rbd.csi.ceph.com-ctrlplugin,rook-ceph.cephfs.csi.ceph.com-ctrlplugin,csi-rbdplugin-provisioner,csi-cephfsplugin-provisioner)' --all-containers --prefix --tail=50
node_logs: kubectl logs -n rook-ceph -l 'app in (rook-ceph.rbd.csi.ceph.com-nodeplugin,rook-ceph.cephfs.csi.ceph.com-nodeplugin,csi-rbdplugin,csi-cephfsplugin)' --all-containers --prefix --tail=50
