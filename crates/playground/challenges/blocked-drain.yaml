title:
  en: A drain hangs
  ja: drain が終わらない
description:
  en: node-a needs maintenance, but `kubectl drain node-a` hangs. A short outage has been approved. Move the database to another node with its data.
  ja: node-a を保守したいが、`kubectl drain node-a` が終わらない。短時間の停止は許可されている。データベースをデータごと別のノードへ移そう。
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 1
      persistentVolumeClaimRetentionPolicy:
        whenScaled: Delete
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
            - name: db
              image: db:1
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
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: db
    spec:
      minAvailable: 1
      selector:
        matchLabels: {app: db}
setup:
  - kubectl cordon node-b node-c
  - kubectl apply -f app.yaml
  - kubectl uncordon node-b node-c
  - kubectl exec db-0 -- sh -c 'echo order-1 > /data/orders.txt'
goal: {workload: db, file: /data/orders.txt, avoidNode: node-a}
hints:
  - en: How many disruptions does `kubectl get pdb` allow?
    ja: '`kubectl get pdb` で、許容される停止の数を確認しよう。'
  - en: Read `persistentVolumeClaimRetentionPolicy` before you scale to 0. Relaxing the PodDisruptionBudget is safer.
    ja: 0 にスケールする前に `persistentVolumeClaimRetentionPolicy` を読もう。PodDisruptionBudget を緩めるほうが安全だ。
solution:
  - kubectl patch pdb db -p '{"spec":{"minAvailable":0}}'
  - kubectl drain node-a
  - kubectl apply -f app.yaml
mistake:
  - kubectl scale statefulset db --replicas=0
  - kubectl drain node-a
  - kubectl scale statefulset db --replicas=1
