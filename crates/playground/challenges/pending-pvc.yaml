title:
  en: A PVC stays Pending
  ja: PVC が Pending のまま
description:
  en: The shop got a second volume for uploads, and has been down ever since. Get it running with both volumes, and keep its data.
  ja: アップロード用のボリュームを追加してから、ショップが止まっている。データを残したまま、両方のボリュームを使って起動させよう。
lesson: pv-binding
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
  - kubectl exec deploy/web -- sh -c 'echo order-1 > /data/orders.txt'
  - kubectl apply -f app.yaml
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
      en: '`/data/orders.txt` has the orders, and is on a PVC that takes new ones.'
      ja: '`/data/orders.txt` に注文があり、追記した注文も PVC に残る。'
    command: |
      kubectl exec deploy/web -- sh -c 'grep -q order-1 /data/orders.txt && echo order-9 >> /data/orders.txt'
      test -z "$(kubectl get pods -l app=web -o jsonpath='{.items[*].spec.volumes[*].hostPath}')"
      kubectl delete pod -l app=web --timeout=1m
      kubectl rollout status deploy/web --timeout=1m
      kubectl exec deploy/web -- grep -q order-9 /data/orders.txt
  - text:
      en: What the shop writes to `/uploads` goes to the PVC `uploads`.
      ja: '`/uploads` に書いたファイルが PVC `uploads` に保存される。'
    command: |
      kubectl exec deploy/web -- touch /uploads/check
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
      kubectl wait pod check --for=condition=Ready --timeout=2m
      kubectl exec check -- find /uploads | grep -q check
hints:
  - en: Compare `kubectl describe pvc uploads` with `kubectl get storageclass`.
    ja: '`kubectl describe pvc uploads` と `kubectl get storageclass` を見比べよう。'
  - en: The StorageClass of a PVC cannot be changed. Delete only the PVC that has no volume yet, correct it, and apply again.
    ja: PVC の StorageClass は変更できない。ボリュームがまだない PVC だけを削除し、修正して適用し直そう。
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
    ja: PVC が、存在しない StorageClass `fast` を要求していた。ボリュームは作成されず、すべての PVC をバインドできるまで Pod はスケジュールされない。
  trap:
    en: '`kubectl delete -f app.yaml` also deletes the PVC `data`, and its reclaim policy `Delete` then deletes the disk.'
    ja: '`kubectl delete -f app.yaml` は PVC `data` も削除し、再クレームポリシー `Delete` によってディスクも消える。'
  production:
    en: Read the events of the PVC first. Recreate only the one that is Pending, since it has no data yet.
    ja: まず PVC のイベントを読む。作り直すのは、まだデータのない Pending の PVC だけにする。
