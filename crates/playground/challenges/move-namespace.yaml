title:
  en: Move to another namespace
  ja: 別の Namespace へ移す
description:
  en: The shop was installed in `default` by mistake. Move it to the namespace `shop` with its data.
  ja: ショップを誤って `default` にインストールした。データごと Namespace `shop` へ移そう。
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
  - kubectl exec web-1 -- sh -c 'echo order-1 > /data/orders.txt'
goal: {workload: web, file: /data/orders.txt, namespace: shop}
hints:
  - en: A PVC cannot change its namespace, but a PV has none. Make sure that the PV outlives the PVC.
    ja: PVC の Namespace は変えられないが、PV には Namespace がない。PVC を消しても PV が残るようにしよう。
  - en: Once the PV is Released, set the `namespace` in its `claimRef` and remove the `uid`. Then apply with `-n shop`.
    ja: PV が Released になったら、`claimRef` の `namespace` を変えて `uid` を消し、`-n shop` を付けて適用しよう。
solution:
  - kubectl patch pv pv-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete -f app.yaml
  - kubectl patch pv pv-1 -p '{"spec":{"claimRef":{"namespace":"shop","uid":null}}}'
  - kubectl apply -f app.yaml -n shop
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml -n shop
