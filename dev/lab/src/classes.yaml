# Provisions when the first pod is scheduled.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# Provisions immediately, in an arbitrary zone.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-now}
provisioner: disk.csi.example
volumeBindingMode: Immediate
allowVolumeExpansion: true
---
# Does not allow expansion.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-fixed}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
---
# Keeps the PV after its PVC is deleted.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-keep}
provisioner: disk.csi.example
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
# The attach limit is two volumes per node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk-few}
provisioner: few.csi.example
volumeBindingMode: WaitForFirstConsumer
---
# A shared file system that many nodes can mount without attaching it.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: share}
provisioner: share.csi.example
volumeBindingMode: Immediate
---
# No provisioner runs for this StorageClass.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: old-nfs}
provisioner: nfs.csi.example
volumeBindingMode: Immediate
