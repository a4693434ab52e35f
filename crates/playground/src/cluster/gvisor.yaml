# The additional objects of a cluster with gVisor nodes, as on GKE with Filestore agent volumes.
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: gvisor}
handler: gvisor
scheduling:
  nodeSelector: {sandbox.gke.io/runtime: gvisor}
  tolerations: [{key: sandbox.gke.io/runtime, operator: Equal, value: gvisor, effect: NoSchedule}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: volume-pool-sc}
provisioner: filestore.csi.storage.gke.io
