title:
  en: A PVC was deleted by mistake
  ja: PVC を誤って削除した
description:
  en: Someone deleted the PVC of the running shop. It is Terminating, and that cannot be undone. Move the data to a healthy PVC.
  ja: 動いているショップの PVC を誰かが削除した。PVC は Terminating で、削除は取り消せない。正常な PVC でデータを使えるようにしよう。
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
  - kubectl delete pvc data --wait=false
goal: {workload: web, file: /data/orders.txt}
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
