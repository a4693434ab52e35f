title:
  en: A rollout never finishes
  ja: ロールアウトが終わらない
description:
  en: The update to `shop:2` has hung for ten minutes. Finish it, and keep the data.
  ja: '`shop:2` への更新が 10 分間止まっている。データを残したまま完了させよう。'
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
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop:2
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
  - kubectl cordon node-a
  - kubectl apply -f app.yaml
  - kubectl uncordon node-a
  - sleep 10m
goal: {workload: web, file: /data/orders.txt, image: 'shop:2'}
hints:
  - en: '`kubectl describe pod web-2` shows what the new pod is waiting for.'
    ja: '`kubectl describe pod web-2` で、新しい Pod が何を待っているか分かる。'
  - en: 'Each pod waits for the other. With `strategy: {type: Recreate}`, the old one stops first.'
    ja: '2 つの Pod が互いを待っている。`strategy: {type: Recreate}` なら、古い Pod が先に止まる。'
solution:
  - kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
