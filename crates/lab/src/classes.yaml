# Waits for the first pod.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# Makes the disk at once, in some zone.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-now}
provisioner: disk.csi.example
volumeBindingMode: Immediate
allowVolumeExpansion: true
---
# Does not grow.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-fixed}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
---
# Outlives its claim.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-keep}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
# A node takes two of them.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-few}
provisioner: few.csi.example
volumeBindingMode: WaitForFirstConsumer
---
# A file server: many nodes, nothing to attach.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: share}
provisioner: share.csi.example
volumeBindingMode: Immediate
---
# Nobody answers for this one.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: old-nfs}
provisioner: nfs.csi.example
volumeBindingMode: Immediate
