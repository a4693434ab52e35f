title:
  en: A PVC stays Pending
  ja: PVC が Pending のまま
description:
  en: The shop, whose Deployment is `web`, got a second PVC for uploads, and has been down ever since. Get it running with both volumes, and keep its data.
  ja: アップロード用の PVC を追加してから、ショップ (Deployment `web`) が止まっている。データを残したまま、両方のボリュームを使って起動させよう。
difficulty: easy
lesson: pv-binding
platformClasses: false
files:
  .before.yaml: |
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
  app.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      storageClassName: fast
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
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
                - {name: uploads, mountPath: /uploads}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
            - name: uploads
              persistentVolumeClaim: {claimName: uploads}
setup:
  - kubectl apply -f .before.yaml
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl apply -f app.yaml
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`.
      ja: '`web` の Pod が、イメージ `shop:1` で Ready になっている。'
    instruction:
      en: 'A PVC asks for a disk, and is Bound once it has one: `kubectl get pvc` If it is Pending, the last line here says why: `kubectl describe pvc uploads`'
      ja: 'PVC はディスクの要求で、ディスクが割り当てられると Bound になる: `kubectl get pvc` Pending なら、理由は次の出力の最後の行にある: `kubectl describe pvc uploads`'
    command: is_ready deploy/web shop:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
  - text:
      en: What the shop writes to `/uploads` goes to the PVC `uploads`.
      ja: '`/uploads` に書いたファイルが PVC `uploads` に保存される。'
    command: |
      is_running deploy/web
      kubectl exec deploy/web -- touch /uploads/check ||
        fail 'The pod cannot write there.' 'Pod がそこに書き込めない。'
      node=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
      kubectl delete deploy web --cascade=foreground --timeout=1m
      kubectl create -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: {name: check}
      spec:
        nodeName: $node
        containers: [{name: check, image: nginx, volumeMounts: [{name: uploads, mountPath: /uploads}]}]
        volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
      EOF
      kubectl wait pod check --for=condition=Ready --timeout=2m && kubectl exec check -- find /uploads | grep -q check ||
        fail 'The files go somewhere else.' '別の場所に保存されている。'
hints:
  - en: 'A PVC names a StorageClass, which is the kind of disk to create. This command lists the StorageClasses that exist: `kubectl get storageclass`'
    ja: 'PVC は、作るディスクの種類を StorageClass で指定する。どんな StorageClass があるかは、次のコマンドで分かる: `kubectl get storageclass`'
  - en: 'The StorageClass of a PVC cannot be changed, so you have to recreate the PVC. Deleting it is safe only while it is Pending, because it has no disk yet: `kubectl delete pvc uploads`'
    ja: 'PVC の StorageClass は変更できないので、PVC を作り直す。安全に削除できるのは、まだディスクがない Pending の間だけだ: `kubectl delete pvc uploads`'
  - en: 'In `app.yaml`, change `fast` to `disk` on line 6, and press Apply.'
    ja: '`app.yaml` の 6 行目の `fast` を `disk` に変え、「適用」を押そう。'
solution:
  - kubectl patch pvc uploads -p '{"spec":{"storageClassName":"disk"}}' --dry-run=client -o yaml > uploads.yaml
  - kubectl delete pvc uploads
  - kubectl create -f uploads.yaml
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: The PVC asked for the StorageClass `fast`, which does not exist. Nothing provisioned its volume, and a pod is not scheduled until all its PVCs can be bound.
    ja: PVC が、存在しない StorageClass `fast` を要求していた。そのため、ボリュームが作成されなかった。Pod は、使う PVC をすべてバインドできるまでスケジュールされない。
  trap:
    en: '`kubectl delete -f app.yaml` also deletes the PVC `data`, and its reclaim policy `Delete` then deletes the disk.'
    ja: '`kubectl delete -f app.yaml` は PVC `data` も削除する。再クレームポリシーが `Delete` なので、ディスクも消える。'
  production:
    en: Read the events of the PVC first. Recreate only the one that is Pending, since it has no data yet.
    ja: まず PVC のイベントを読む。作り直すのは、まだデータのない Pending の PVC だけにする。
