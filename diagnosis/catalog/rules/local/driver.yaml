name: Local and hostPath volumes
name_ja: local ボリュームと hostPath
provisioners: [kubernetes.io/no-provisioner]
