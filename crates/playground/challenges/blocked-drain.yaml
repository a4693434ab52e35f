title:
  en: A drain hangs
  ja: drain が終わらない
description:
  en: node-a needs maintenance, but `kubectl drain node-a` hangs. A short outage has been approved. Move the database to another node with its data.
  ja: node-a を保守したいが、`kubectl drain node-a` が終わらない。短時間の停止は許可されている。データベースをデータごと別のノードへ移そう。
unit:
  en: When a node goes away
  ja: ノードがなくなるとき
difficulty: medium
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
  - kubectl exec db-0 -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - try: kubectl drain node-a --timeout=10s
data: [orders.txt]
checks:
  - text:
      en: db-0 runs on a node other than node-a.
      ja: db-0 が node-a 以外のノードで動いている。
    command: kubectl get pod db-0 -o jsonpath='{.spec.nodeName} {.status.phase}' | grep -q 'node-[bc] Running'
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: '`db` の Pod が、イメージ `db:1` で Ready になっている。'
    command: is_ready sts/db db:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file sts/db /data/orders.txt
    prints: [orders.txt]
  - text:
      en: The PodDisruptionBudget still keeps a replica running.
      ja: PodDisruptionBudget が引き続きレプリカを保護している。
    command: |
      kubectl get pdb -o jsonpath='{range .items[*]}{.spec.selector} {.status.desiredHealthy}{"\n"}{end}' | grep -qE '"db(-0)?".* [1-9]$'
hints:
  - en: Run `kubectl get pdb`. How many disruptions are allowed?
    ja: '`kubectl get pdb` で、許容される停止の数を確認しよう。'
  - en: |-
      Read `persistentVolumeClaimRetentionPolicy` before you scale to 0. It is safer to relax the PodDisruptionBudget at the end of `app.yaml` for the drain, and to restore it afterward:
      `spec:
        minAvailable: 0`
    ja: |-
      0 にスケールする前に `persistentVolumeClaimRetentionPolicy` を読もう。drain の間だけ PodDisruptionBudget を緩め、後で戻すほうが安全だ。設定は `app.yaml` の末尾にある:
      `spec:
        minAvailable: 0`
solution:
  - kubectl patch pdb db -p '{"spec":{"minAvailable":0}}'
  - kubectl drain node-a
  - kubectl apply -f app.yaml
mistake:
  - kubectl scale statefulset db --replicas=0
  - kubectl drain node-a
  - kubectl scale statefulset db --replicas=1
debrief:
  cause:
    en: 'With one replica, `minAvailable: 1` allows no eviction at all, so `drain` retries forever.'
    ja: 'レプリカが 1 つだと `minAvailable: 1` は退避を一切許さないので、`drain` は再試行し続ける。'
  trap:
    en: 'Scaling to 0 looks gentle, but `whenScaled: Delete` deletes the PVC, and the disk with it.'
    ja: '0 へのスケールは安全そうに見える。しかし `whenScaled: Delete` があるので、PVC が削除され、ディスクも一緒に消える。'
  production:
    en: Agree on the outage with the owner, relax the budget for the drain, and restore it afterwards.
    ja: まず、停止について所有者と合意する。drain の間だけ PodDisruptionBudget を緩め、終わったら元に戻す。
