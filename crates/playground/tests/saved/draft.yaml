title: >-
  My challenge
description: >-
  Get the app running again, without losing its data.
hints: []
data:
- orders.txt
checks:
- text: "`statefulset/db` is ready."
  command: |-
    kubectl rollout status statefulset/db --timeout=1s
    test "$(kubectl get statefulset/db -o jsonpath='{.status.readyReplicas}')" -ge 1
- text: The pods can write to their volumes.
  command: kubectl exec db-0 -- dd if=/dev/zero of=/data/.write-check bs=64k count=1
- text: A pod can read the original contents of `orders.txt`.
  command: kubectl exec db-0 -- cat /data/orders.txt
  prints:
  - orders.txt
setup:
- kubectl apply -f app.yaml
- kubectl exec db-0 -- sh -c 'echo order-1 > /data/orders.txt'
- try: k cordon node-c; false
- k exec -it db-0 -- sh
- cd /data
- cat >> orders.txt
- order-2
- press: ctrl-d
- aside: sim break node-a
- sleep 50
- ssh node-b
- cat
- press: ctrl-c
- press: ctrl-d
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 1
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
            - name: db
              image: busybox
              command: [sleep, infinity]
              volumeMounts:
                - {name: data, mountPath: /data}
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 1Gi
  notes.txt: |
    paged at 3
