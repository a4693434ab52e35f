title:
  en: The data is on a Released PV
  ja: データが Released の PV にある
description:
  en: The shop was reinstalled, and started with an empty volume. Give it its old data back.
  ja: ショップを再インストールしたら、空のボリュームで起動した。元のデータを使えるようにしよう。
unit:
  en: Rescue and move data
  ja: データの救出と移動
difficulty: medium
lesson: reclaim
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
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
data: [orders.txt]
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
hints:
  - en: In `kubectl get pv pv-1 -o yaml`, `claimRef` still has the `uid` of the deleted PVC.
    ja: '`kubectl get pv pv-1 -o yaml` の `claimRef` には、削除された PVC の `uid` が残っている。'
  - en: |-
      Without that `uid`, the PV is reserved for the next PVC with the same name. The current PVC is already bound to another PV. So delete the `uid` line with `kubectl edit pv pv-1`, then delete the objects in `app.yaml`, and apply that file again:
      `spec:
        claimRef:
          name: data
          uid: …`
    ja: |-
      その `uid` を消すと、PV は、次に同じ名前で作られる PVC 用に予約される。今の PVC は、すでに別の PV にバインドされている。そこで、まず `kubectl edit pv pv-1` で `uid` の行を消そう。次に `app.yaml` のオブジェクトを削除し、このファイルを適用し直す:
      `spec:
        claimRef:
          name: data
          uid: …`
solution:
  - kubectl delete -f app.yaml
  - kubectl patch pv pv-1 -p '{"spec":{"claimRef":{"uid":null}}}'
  - kubectl apply -f app.yaml
mistake:
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
debrief:
  cause:
    en: '`Retain` kept the disk, but the PV''s `claimRef` still had the UID of the deleted PVC. A new PVC with the same name is a different object, so it got a new volume.'
    ja: '`Retain` でディスクは残ったが、PV の `claimRef` には削除された PVC の UID が残っていた。同じ名前の新しい PVC は別のオブジェクトなので、新しいボリュームが作られた。'
  trap:
    en: A Released PV looks like garbage. Setting its reclaim policy to `Delete` deletes the disk at once.
    ja: Released の PV は不要に見える。しかし再クレームポリシーを `Delete` にすると、ディスクは即座に削除される。
  production:
    en: Remove only the `uid` from the `claimRef`. Removing the whole `claimRef` would let any PVC in the cluster take the data.
    ja: '`claimRef` からは `uid` だけを消す。`claimRef` ごと消すと、クラスター内のどの PVC でもそのデータを使えてしまう。'
