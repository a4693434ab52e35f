name: TrueNAS (democratic-csi)
provisioners: [org.democratic-csi.nfs, org.democratic-csi.iscsi]
