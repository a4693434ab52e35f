name: iSCSI and NVMe-oF
name_ja: iSCSI と NVMe-oF
provisioners: [iscsi.csi.k8s.io, org.democratic-csi.iscsi, kubernetes.io/iscsi]
