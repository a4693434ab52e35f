title:
  en: The disk is full
  ja: ディスクが満杯になった
description:
  en: The shop runs, but fails to record orders with "No space left on device". Make room, and keep its orders and its transaction log.
  ja: ショップは動いているが、注文の記録が "No space left on device" で失敗する。注文とトランザクションログを残したまま、空きを作ろう。
difficulty: medium
files:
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
setup:
  - kubectl apply -f app.yaml
  - |
    kubectl exec -i deploy/web -- sh <<'EOF'
    cd /data
    for n in $(seq 200); do echo order-$n $RANDOM; done > orders.txt
    for n in $(seq 200); do echo commit-$n $RANDOM; done > transactions.log
    dd if=/dev/zero bs=1M count=900 >> transactions.log
    dd if=/dev/zero bs=1M > debug.log || true
    EOF
data: [orders.txt, transactions.log]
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
      en: '`/data` still has `transactions.log`, and at least 500Mi are free.'
      ja: '`/data` に `transactions.log` が残っていて、500Mi 以上の空きがある。'
    command: |
      is_running deploy/web
      kubectl exec deploy/web -- sh -c 'test $(stat -c %s /data/transactions.log) -gt 900000000 && head -c 4000 /data/transactions.log | grep -q commit-200' ||
        fail 'The log is missing or cut short.' 'ログがないか、欠けている。'
      kubectl exec deploy/web -- fallocate -l 500M /data/check || fail 'There is not enough room.' '空きが足りない。'
hints:
  - en: Start with `kubectl exec deploy/web -- df -h /data` and `kubectl exec deploy/web -- ls -lh /data`. Would deleting the disposable file free enough space?
    ja: '`kubectl exec deploy/web -- df -h /data` と `kubectl exec deploy/web -- ls -lh /data` から始めよう。捨ててよいファイルを消すだけで、空きは足りるだろうか。'
  - en: |-
      `kubectl get storageclass` shows that the class allows expansion. Increase the PVC's storage request in `app.yaml`, press Apply, and wait with `sleep 1m`:
      `resources:
        requests:
          storage: 2Gi`
    ja: |-
      `kubectl get storageclass` を見ると、この StorageClass は拡張を許可している。`app.yaml` で PVC の要求サイズを増やして「適用」を押し、`sleep 1m` で待とう:
      `resources:
        requests:
          storage: 2Gi`
solution:
  - kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
  - sleep 1m
mistake:
  - kubectl exec deploy/web -- sh -c 'rm /data/*.log'
debrief:
  cause:
    en: A disk holds no more than the capacity of its PV. Kubernetes reports no event when the disk fills up, and the PVC stays Bound.
    ja: ディスクには、PV の容量までしか書き込めない。満杯になっても Kubernetes はイベントを出さず、PVC も Bound のままだ。
  trap:
    en: The largest file, `transactions.log`, looks like an ordinary log, but a database needs its transaction log to recover.
    ja: 最も大きい `transactions.log` は、ただのログに見える。しかし、データベースの復旧にはトランザクションログが必要だ。
  production:
    en: Expand the PVC first, and clean up afterwards. Alert on `kubelet_volume_stats_available_bytes`. A volume can grow, but never shrink.
    ja: 先に PVC を拡張し、掃除はその後にする。`kubelet_volume_stats_available_bytes` にアラートを設定する。ボリュームは拡張できるが、縮小はできない。
