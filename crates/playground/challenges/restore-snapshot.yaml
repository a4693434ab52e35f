title:
  en: Restore from a snapshot
  ja: スナップショットから復元する
description:
  en: Someone deleted `/data/orders.txt` this morning. There is a snapshot from last night. Bring the orders back, and keep today's `payments.txt`.
  ja: 今朝、誰かが `/data/orders.txt` を削除した。昨夜のスナップショットがある。今日の `payments.txt` を残したまま、注文を復元しよう。
difficulty: medium
files:
  .snapshot.yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshot
    metadata: {name: nightly}
    spec:
      source: {persistentVolumeClaimName: data}
  app.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop:1
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
  restore.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: restored
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
      # A new PVC can start from a snapshot:
      # dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: NAME}
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: helper
    spec:
      containers:
        - name: helper
          image: busybox
          command: [sleep, infinity]
          volumeMounts:
            - {name: restored, mountPath: /restored}
      volumes:
        - name: restored
          persistentVolumeClaim: {claimName: restored}
setup:
  - kubectl apply -f app.yaml
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl apply -f .snapshot.yaml
  - sleep 8h
  - kubectl exec deploy/web -- sh -c 'rm /data/orders.txt; for n in $(seq 200); do echo paid-$n $RANDOM; done > /data/payments.txt'
data: [orders.txt, payments.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`.
      ja: '`web` の Pod が、イメージ `shop:1` で Ready になっている。'
    command: is_ready deploy/web shop:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
  - text:
      en: The payments are still in `/data/payments.txt`.
      ja: '支払いの記録が `/data/payments.txt` に残っている。'
    command: kubectl exec deploy/web -- cat /data/payments.txt
    prints: [payments.txt]
hints:
  - en: '`kubectl get volumesnapshots` shows the name of the snapshot. A snapshot is restored into a new PVC, never into an existing one. Start from `restore.yaml`.'
    ja: スナップショットの名前は `kubectl get volumesnapshots` で分かる。復元先は常に新しい PVC で、既存の PVC には戻せない。`restore.yaml` を使おう。
  - en: 'Once the helper pod runs, use `kubectl cp` twice: copy the file from that pod to your machine, and then to the shop''s pod.'
    ja: helper の Pod が起動したら、`kubectl cp` を 2 回使おう。ファイルをその Pod から手元へコピーし、次に手元からショップの Pod へコピーする。
solution:
  - sed -i 's/# dataSource/dataSource/; s/NAME/nightly/' restore.yaml
  - kubectl apply -f restore.yaml
  - kubectl cp helper:/restored/orders.txt orders.txt
  - kubectl exec -i deploy/web -- sh -c 'cat > /data/orders.txt' < orders.txt
  - kubectl delete -f restore.yaml
mistake:
  - kubectl delete -f app.yaml
  - sed -i 's/# dataSource/dataSource/; s/NAME/nightly/; s/restored/data/' restore.yaml
  - kubectl apply -f restore.yaml
debrief:
  cause:
    en: A snapshot is the whole disk at one moment. It has the deleted file, but nothing that was written later.
    ja: スナップショットは、ある時点のディスク全体だ。削除されたファイルは含むが、その後に書かれたものは含まない。
  trap:
    en: '`dataSource` is immutable, which tempts you to delete the PVC and recreate it. That discards everything since the snapshot.'
    ja: '`dataSource` は変更できないので、PVC を削除して作り直したくなる。そうするとスナップショット以降のデータがすべて消える。'
  production:
    en: Restore into a second PVC, check it, and copy back only what is missing. Practice this before you need it.
    ja: 別の PVC に復元して中身を確認し、足りないものだけを戻す。必要になる前に練習しておく。
