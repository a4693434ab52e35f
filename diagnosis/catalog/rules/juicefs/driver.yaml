name: JuiceFS
provisioners: [csi.juicefs.com]
