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
      ja: Namespace `shop` にある `web` の Pod が、イメージ `shop:1` で Ready になっている。
    command: |
      kubectl config set-context --current --namespace shop
      kubectl get deploy/web || fail '`web` is not in `shop`.' '`shop` に `web` がない。'
      is_ready deploy/web shop:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: |
      kubectl config set-context --current --namespace shop
      kubectl get deploy/web || fail '`web` is not in `shop`.' '`shop` に `web` がない。'
      keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
  - text:
      en: No Deployment, pod or PVC is left in `default`.
      ja: '`default` に Deployment、Pod、PVC が残っていない。'
    command: |
      left=$(kubectl get deploy,pods,pvc -o name | head -n 1)
      test -z "$left" || fail "$left still exists." "$left が残っている。"
hints:
  - en: |-
      A PVC cannot change its namespace, but a PV does not belong to any namespace. Make sure that the PV outlives the PVC, with `kubectl edit pv pv-1`:
      `spec:
        persistentVolumeReclaimPolicy: Retain`
    ja: |-
      PVC の Namespace は変えられないが、PV はどの Namespace にも属さない。`kubectl edit pv pv-1` で、PVC を消しても PV が残るようにしよう:
      `spec:
        persistentVolumeReclaimPolicy: Retain`
  - en: |-
      Once the PV is Released, edit it again: change the `namespace`, and delete the line with `uid`. Then apply `app.yaml` with `-n shop`:
      `spec:
        claimRef:
          namespace: shop
          uid: …`
    ja: |-
      PV が Released になったら、もう一度編集する。`namespace` を書き換え、`uid` の行を消そう。その後 `-n shop` を付けて `app.yaml` を適用する:
      `spec:
        claimRef:
          namespace: shop
          uid: …`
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
    en: With the default reclaim policy `Delete`, uninstalling from the old namespace deletes the disk.
    ja: 再クレームポリシーがデフォルトの `Delete` のままだと、古い Namespace からアンインストールするとディスクが消える。
  production:
    en: Set `Retain` first, and reserve the PV for the new PVC in its `claimRef`. Restore the reclaim policy once the data is checked.
    ja: 先に再クレームポリシーを `Retain` にする。次に、`claimRef` で PV を新しい PVC 用に予約する。データを確認してからポリシーを戻す。
