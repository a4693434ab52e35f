name: OpenEBS
# Each engine has its own pods, so there is no single log command.
provisioners:
  - openebs.io/local
  - local.csi.openebs.io
  - zfs.csi.openebs.io
  - io.openebs.csi-mayastor
  - jiva.csi.openebs.io
  - cstor.csi.openebs.io
  - openebs.io/provisioner-iscsi
