apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disk
  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: share}
provisioner: share.csi.example
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-immediate}
provisioner: disk.csi.example
allowVolumeExpansion: true
