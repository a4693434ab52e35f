apiVersion: v1
items:
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    name: pv-1
    uid: a
  spec:
    accessModes:
    - ReadWriteOnce
    csi:
      driver: disk
      volumeHandle: vol-1
  status:
    phase: Available
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    name: csi-1
    uid: b
  spec:
    attacher: disk
    nodeName: node-a
    source:
      persistentVolumeName: pv-1
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: fast
    uid: c
  provisioner: disk
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
    namespace: shop
    uid: d
  spec:
    replicas: 2
    template:
      spec:
        containers:
        - name: db
    volumeClaimTemplates:
    - metadata:
        name: data
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: shop
    uid: e
  spec:
    strategy:
      type: Recreate
- apiVersion: v1
  kind: Node
  metadata:
    name: node-a
    uid: f
kind: List
