title:
  en: Expand a StatefulSet's volumes
  ja: StatefulSet のボリュームを拡張する
description:
  en: The database is running out of space. Give both replicas, and any future ones, 2Gi. Each must keep its own data.
  ja: データベースの容量が足りない。2 つのレプリカと今後のレプリカを 2Gi にしよう。各レプリカのデータは残すこと。
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 2
      persistentVolumeClaimRetentionPolicy:
        whenDeleted: Delete
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
            - name: db
              image: db:1
              volumeMounts:
                - {name: data, mountPath: /data}
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 1Gi
setup:
  - kubectl apply -f app.yaml
  - kubectl exec db-0 -- sh -c 'echo order-1 > /data/orders.txt'
  - kubectl exec db-1 -- sh -c 'echo order-2 > /data/orders.txt'
goal: {workload: db, file: /data/orders.txt, minGibibytes: 2}
hints:
  - en: '`volumeClaimTemplates` is immutable, but you can patch each PVC. Expanding the file system then takes about a minute.'
    ja: '`volumeClaimTemplates` は変更できないが、各 PVC は patch できる。ファイルシステムの拡張には 1 分ほどかかる。'
  - en: To change the template, recreate the StatefulSet. `--cascade=orphan` keeps its pods and PVCs.
    ja: テンプレートを変えるには StatefulSet を作り直す。`--cascade=orphan` なら Pod と PVC が残る。
solution:
  - kubectl patch pvc data-db-0 data-db-1 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
  - kubectl patch statefulset db --type=json -p '[{"op":"replace","path":"/spec/volumeClaimTemplates/0/spec/resources/requests/storage","value":"2Gi"}]' --dry-run=client -o yaml > db.yaml
  - kubectl delete statefulset db --cascade=orphan
  - kubectl create -f db.yaml
  - sleep 1m
mistake:
  - kubectl patch statefulset db --type=json -p '[{"op":"replace","path":"/spec/volumeClaimTemplates/0/spec/resources/requests/storage","value":"2Gi"}]' --dry-run=client -o yaml > db.yaml
  - kubectl delete statefulset db
  - kubectl create -f db.yaml
