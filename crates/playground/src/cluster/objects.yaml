# The objects that every cluster starts with, apart from its StorageClasses and namespaces.
apiVersion: v1
kind: Service
metadata:
  name: kubernetes
  labels: {component: apiserver, provider: kubernetes}
spec:
  clusterIP: 10.96.0.1
  ports: [{name: https, port: 443, targetPort: 6443}]
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: disk
  annotations: {snapshot.storage.kubernetes.io/is-default-class: 'true'}
driver: disk.csi.example
deletionPolicy: Delete
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: share
  annotations: {snapshot.storage.kubernetes.io/is-default-class: 'true'}
driver: share.csi.example
deletionPolicy: Delete
