title: The volume is on one host and the pod requires another
model: cluster
because: volume-node-affinity-conflict
given:
  drivers: [{name: host, kind: file}]
  classes: [{name: manual, provisioner: host}]
  nodes:
    - {name: node-c, labels: [{key: role, value: app}]}
    - {name: node-d}
    - {name: node-e}
  volumes:
    - name: pv-host
      driver: host
      storageClassName: manual
      storage: 20Gi
      accessModes: [ReadWriteMany]
      nodeAffinity: [{key: kubernetes.io/hostname, value: node-d}]
  claims:
    - {name: data, storageClassName: manual, storage: 20Gi, accessModes: [ReadWriteMany]}
  pods:
    - {name: web, claims: [data], nodeSelector: [{key: role, value: app}]}
steps:
  - advance: {by: 1h}
expect:
  claims: {data: {phase: Bound, volume: pv-host}}
  pods: {web: {status: Pending, unschedulable: {node-affinity-mismatch: 2, volume-node-affinity-conflict: 1}}}
