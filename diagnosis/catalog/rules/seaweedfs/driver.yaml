name: SeaweedFS
provisioners: [seaweedfs-csi-driver]
