title:
  en: A PVC was deleted by mistake
  ja: PVC を誤って削除した
description:
  en: Someone deleted the PVC of the running shop. It is Terminating, and that cannot be undone. Move the data to a healthy PVC.
  ja: 動いているショップの PVC を誰かが削除した。PVC は Terminating で、削除は取り消せない。正常な PVC でデータを使えるようにしよう。
difficulty: hard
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
  - kubectl delete pvc data --wait=false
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
  - en: The PVC still exists only because the pod uses it. Read the reclaim policy in `kubectl get pv` before you stop the pod.
    ja: PVC が残っているのは Pod が使っているからだ。Pod を止める前に、`kubectl get pv` で再クレームポリシーを確認しよう。
  - en: |-
      With `kubectl edit pv pv-1`, first set the reclaim policy to `Retain`. Then scale `web` to 0, delete the line with `uid`, and apply `app.yaml` again:
      `spec:
        claimRef:
          uid: …
        persistentVolumeReclaimPolicy: Retain`
    ja: |-
      まず `kubectl edit pv pv-1` で再クレームポリシーを `Retain` にする。次に `web` を 0 にスケールし、PV から `uid` の行を消す。最後に `app.yaml` を適用し直そう:
      `spec:
        claimRef:
          uid: …
        persistentVolumeReclaimPolicy: Retain`
solution:
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl scale deployment web --replicas=0
  - kubectl patch pv pv-1 -p '{"spec":{"claimRef":{"uid":null}}}'
  - kubectl apply -f app.yaml
mistake:
  - kubectl rollout restart deployment/web
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: The finalizer `pvc-protection` only delays the deletion until no pod uses the PVC. The reclaim policy `Delete` would then have deleted the disk.
    ja: ファイナライザー `pvc-protection` は、PVC を使う Pod がなくなるまで削除を遅らせるだけだ。その後は再クレームポリシー `Delete` によってディスクが削除されるところだった。
  trap:
    en: Everything still works, until the pod is next replaced and the deletion completes. Removing the finalizer deletes the PVC at once.
    ja: すべて正常に見えるが、次に Pod が置き換わると PVC の削除が完了する。ファイナライザーを外すと、PVC は即座に削除される。
  production:
    en: Set the PV's reclaim policy to `Retain` before you touch anything else, and take a backup while the pod still runs.
    ja: 何よりも先に、PV の再クレームポリシーを `Retain` にする。そして、Pod が動いているうちにバックアップを取る。
