name: LINSTOR
provisioners: [linstor.csi.linbit.com]
