name: GlusterFS
provisioners: [kubernetes.io/glusterfs]
