title:
  en: The volume is in another zone
  ja: ボリュームが別のゾーンにある
description:
  en: Since the last change to its manifest, the shop cannot be scheduled. Get it running with its data.
  ja: マニフェストを変更してから、ショップの Pod がスケジュールされない。データと一緒に起動させよう。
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
          nodeSelector:
            topology.kubernetes.io/zone: zone-2
          containers:
            - name: web
              image: shop:1
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
setup:
  - kubectl cordon node-b node-c
  - kubectl apply -f .before.yaml
  - kubectl uncordon node-b node-c
  - kubectl exec web-1 -- sh -c 'echo order-1 > /data/orders.txt'
  - kubectl apply -f app.yaml
goal: {workload: web, file: /data/orders.txt}
hints:
  - en: Compare `kubectl describe pod web-2` with `kubectl describe pv pv-1`.
    ja: '`kubectl describe pod web-2` と `kubectl describe pv pv-1` を見比べよう。'
  - en: A zonal disk cannot move, so the pod has to. Remove its `nodeSelector`.
    ja: ゾーンディスクは移動できないので、Pod を動かす。`nodeSelector` を削除しよう。
solution:
  - kubectl rollout undo deployment/web
mistake:
  - kubectl delete pvc data
  - kubectl apply -f app.yaml
