title:
  en: Move to another namespace
  ja: 別の Namespace へ移す
description:
  en: The shop was installed in `default` by mistake. Move it to the namespace `shop` with its data.
  ja: ショップを誤って `default` にインストールした。データごと Namespace `shop` へ移そう。
difficulty: hard
lesson: reclaim
files:
  .namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata: {name: shop}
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
  - kubectl apply -f .namespace.yaml
  - kubectl apply -f app.yaml
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`, in the namespace `shop`.
      ja: Namespace `shop` で、web がイメージ `shop:1` で Ready になっている。
    command: |
      kubectl rollout status deploy/web -n shop --timeout=1s
      test "$(kubectl get pods -n shop -l app=web -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | sort -u)" = shop:1
      kubectl exec deploy/web -n shop -- true
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: |
      kubectl exec deploy/web -n shop -- sh -c 'echo probe >> /data/orders.txt'
      test -z "$(kubectl get pods -n shop -l app=web -o jsonpath='{.items[*].spec.volumes[*].hostPath}')"
      kubectl delete pod -n shop -l app=web --timeout=1m
      kubectl rollout status deploy/web -n shop --timeout=1m
      kubectl exec deploy/web -n shop -- sh -c 'grep -q probe /data/orders.txt && cat /data/orders.txt'
    prints: [orders.txt]
  - text:
      en: No Deployment, pod or PVC is left in `default`.
      ja: '`default` に Deployment、Pod、PVC が残っていない。'
    command: test -z "$(kubectl get deploy,pods,pvc -o name)"
hints:
  - en: A PVC cannot change its namespace, but a PV has none. Make sure that the PV outlives the PVC.
    ja: PVC の Namespace は変えられないが、PV には Namespace がない。PVC を消しても PV が残るようにしよう。
  - en: Once the PV is Released, remove the `uid` from its `claimRef` and set the `namespace` there. Then apply with `-n shop`.
    ja: PV が Released になったら、`claimRef` の `uid` を消し、`namespace` を書き換える。その後 `-n shop` を付けて適用しよう。
solution:
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete -f app.yaml
  - kubectl patch pv pv-1 -p '{"spec":{"claimRef":{"namespace":"shop","uid":null}}}'
  - kubectl apply -f app.yaml -n shop
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml -n shop
debrief:
  cause:
    en: A PVC belongs to its namespace and cannot move. A PV belongs to the cluster, so it can be handed to a new PVC elsewhere.
    ja: PVC は Namespace に属していて移動できない。PV はクラスターに属しているので、別の Namespace の新しい PVC に渡せる。
  trap:
    en: With the default policy `Delete`, uninstalling from the old namespace deletes the disk.
    ja: 既定のポリシー `Delete` のままでは、古い Namespace からアンインストールするとディスクが消える。
  production:
    en: Set `Retain` first, and reserve the PV for the new PVC in its `claimRef`. Restore the policy once the data is checked.
    ja: 先に `Retain` にし、`claimRef` で PV を新しい PVC 用に予約する。データを確認してからポリシーを戻す。
