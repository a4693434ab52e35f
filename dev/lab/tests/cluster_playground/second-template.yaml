# The StatefulSet of failing.yaml, with a claim template that its running pod lacks.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-b}
      containers:
        - {name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}, {name: journal, mountPath: /journal}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - metadata: {name: journal}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
