title:
  en: The data is on a Released PV
  ja: データが Released の PV にある
description:
  en: The shop was reinstalled, and started with an empty volume. Give it its old data back.
  ja: ショップを再インストールしたら、空のボリュームで起動した。元のデータを使えるようにしよう。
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
  - kubectl exec web-1 -- sh -c 'echo order-1 > /data/orders.txt'
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
goal: {workload: web, file: /data/orders.txt}
hints:
  - en: In `kubectl get pv pv-1 -o yaml`, `claimRef` still has the `uid` of the deleted PVC.
    ja: '`kubectl get pv pv-1 -o yaml` の `claimRef` には、削除された PVC の `uid` が残っている。'
  - en: Without that `uid`, the PV is reserved for the next PVC with the same name. A PVC that is already bound must be recreated.
    ja: その `uid` を消すと、PV は同じ名前の次の PVC 用に予約される。バインド済みの PVC は作り直す必要がある。
solution:
  - kubectl delete -f app.yaml
  - kubectl patch pv pv-1 -p '{"spec":{"claimRef":{"uid":null}}}'
  - kubectl apply -f app.yaml
mistake:
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
