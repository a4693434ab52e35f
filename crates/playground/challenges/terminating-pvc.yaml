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
      ja: web がイメージ `shop:1` で Ready になっている。
    command: |
      kubectl rollout status deploy/web --timeout=1s
      test "$(kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | sort -u)" = shop:1
      kubectl exec deploy/web -- true
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: |
      kubectl exec deploy/web -- sh -c 'echo probe >> /data/orders.txt'
      test -z "$(kubectl get pods -l app=web -o jsonpath='{.items[*].spec.volumes[*].hostPath}')"
      kubectl delete pod -l app=web --timeout=1m
      kubectl rollout status deploy/web --timeout=1m
      kubectl exec deploy/web -- sh -c 'grep -q probe /data/orders.txt && cat /data/orders.txt'
    prints: [orders.txt]
hints:
  - en: Only the pod keeps the PVC alive. Read the reclaim policy in `kubectl get pv` before you stop it.
    ja: PVC が残っているのは Pod が使っているからだ。Pod を止める前に、`kubectl get pv` で再クレームポリシーを確認しよう。
  - en: Set the PV to `Retain`, stop the pod, remove the `uid` from the `claimRef` of the PV, and apply again.
    ja: PV を `Retain` にして Pod を止め、PV の `claimRef` から `uid` を消して、適用し直そう。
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
    ja: ファイナライザー `pvc-protection` は、Pod が使わなくなるまで削除を遅らせるだけだ。その後は再クレームポリシー `Delete` によってディスクが削除されるところだった。
  trap:
    en: Everything still works, until the pod is next replaced and the deletion completes. Removing the finalizer completes it at once.
    ja: すべて正常に見えるが、次に Pod が置き換わると削除が完了する。ファイナライザーを消せば即座に完了する。
  production:
    en: Set the PV to `Retain` before you touch anything else, and take a backup while the pod still runs.
    ja: 何よりも先に PV を `Retain` にし、Pod が動いているうちにバックアップを取る。
