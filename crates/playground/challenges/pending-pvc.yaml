title:
  en: A PVC stays Pending
  ja: PVC が Pending のまま
description:
  en: The shop got a second volume for uploads, and has been down ever since. Get it running with both volumes, and keep its data.
  ja: アップロード用のボリュームを追加してから、ショップが止まっている。データを残したまま、両方のボリュームを使って起動させよう。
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
  - kubectl exec web-1 -- sh -c 'echo order-1 > /data/orders.txt'
  - kubectl apply -f app.yaml
goal: {workload: web, file: /data/orders.txt, minClaims: 2}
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
