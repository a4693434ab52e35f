# What each accident does to a file on each kind of volume, if its pods can write. losses.rs runs it.
#
#   -         nothing is lost
#   writers   two nodes have written to one block device
#   detached  a block device was detached from a writer
#   deleted   the volume has been deleted
#   gone      the disk of a node has been lost
#   emptied   the volume has been emptied
#
# Pods that cannot write cause neither `writers` nor `detached`. The other losses stay.

# The columns. Each starts with the Deployment `site`, whose pod runs on node-a.
accidents:
  - {name: second node, lines: [kubectl apply -f second.yaml]}
  - {name: force delete, lines: [kubectl delete pod -l app=site --force]}
  - name: partition
    lines:
      - sim disconnect node-a
      - sleep 60
      - &out-of-service kubectl taint node node-a node.kubernetes.io/out-of-service=a:NoExecute
  - {name: hasty partition, lines: [sim disconnect node-a, *out-of-service, sleep 3m]}
  - {name: power cut, lines: [sim power-off node-a, sleep 60, *out-of-service]}
  - {name: delete PVC, lines: [kubectl delete deployment site, kubectl delete pvc pages]}
  - name: delete PV, then PVC
    lines:
      - kubectl delete deployment site
      - kubectl delete pv --all --wait=false
      - kubectl delete pvc pages
  - name: delete PVC of a node that is off
    lines: [kubectl delete deployment site, sim power-off node-a, kubectl delete pvc pages]
  - {name: lose node, lines: [sim break node-a]}
  - {name: lose zone, lines: [sim break zone-1]}

# The rows. A volume has a `class`, or else a PV with this `source`, whose policy is Delete unless
# the source says otherwise. With a `provisioner`, the class is created first, with
# `options` as its mountOptions.
volumes:
  # Block devices.
  - {class: disk, mode: ReadWriteOnce, losses: '- - writers writers - deleted deleted deleted - deleted'}
  - {class: disk, mode: ReadWriteOncePod, losses: '- - writers writers - deleted deleted deleted - deleted'}
  - {class: longhorn, mode: ReadWriteOnce, losses: '- - writers writers - deleted deleted deleted - -'}
  # An access mode does not make ext4 safe to share.
  - {source: &disk {csi: {driver: disk.csi.example, volumeHandle: a}}, mode: ReadWriteMany, losses: 'writers - writers writers - deleted deleted deleted - -'}
  - {source: *disk, mode: ReadOnlyMany, losses: 'writers - writers writers - deleted deleted deleted - -'}
  # Kubernetes itself deletes the disk of an in-tree plugin, without the external finalizer.
  - {class: thin, provisioner: kubernetes.io/vsphere-volume, mode: ReadWriteOnce, losses: '- - writers writers - deleted deleted deleted - -'}
  # A pod that asks for a raw device on several nodes has to coordinate them itself.
  - {class: gp2, mode: ReadWriteOnce, raw: true, losses: '- - writers writers - deleted deleted deleted - deleted'}
  - {class: gp2, mode: ReadWriteMany, raw: true, losses: '- - detached detached - deleted deleted deleted - deleted'}
  # A raw device ignores the mount options of its class.
  - {class: raw, provisioner: disk.csi.example, options: [ro], mode: ReadWriteOnce, raw: true, losses: '- - writers writers - deleted deleted deleted - deleted'}

  # File servers.
  - {class: share, mode: ReadWriteOnce, losses: '- - - - - deleted deleted deleted - -'}
  - {class: share, mode: ReadWriteOncePod, losses: '- - - - - deleted deleted deleted - -'}
  - {class: share, mode: ReadWriteMany, losses: '- - - - - deleted deleted deleted - -'}
  - {class: longhorn, mode: ReadWriteMany, losses: '- - - - - deleted deleted deleted - -'}
  - {class: ceph-filesystem, mode: ReadWriteOnce, losses: '- - - - - deleted deleted deleted - -'}
  - {source: {nfs: &export {server: 192.0.2.50, path: /pages}}, mode: ReadWriteOnce, losses: '- - - - - - - - - -'}
  - {source: {nfs: *export, persistentVolumeReclaimPolicy: Recycle}, mode: ReadWriteOnce, losses: '- - - - - emptied - emptied - -'}

  # Directories of nodes. The disk of a broken node survives, unless its zone is lost.
  - {source: {hostPath: &path {path: /mnt/pages}}, mode: ReadWriteOnce, losses: '- - - - - - - - - gone'}
  - {source: {hostPath: *path}, mode: ReadWriteMany, losses: '- - - - - - - - - gone'}
  - {source: {hostPath: {path: /tmp/pages}}, mode: ReadWriteOnce, losses: '- - - - - - - - - gone'}
  - {source: {hostPath: *path, persistentVolumeReclaimPolicy: Recycle}, mode: ReadWriteOnce, losses: '- - - - - emptied - emptied - gone'}
  - {class: local-path, mode: ReadWriteOnce, losses: '- - - - - deleted - - - gone'}
