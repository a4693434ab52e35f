name: NetApp Trident
provisioners: [csi.trident.netapp.io, netapp.io/trident]
