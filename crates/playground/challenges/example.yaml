title:
  en: Free play
  ja: 自由に試す
description:
  en: A database is running, with one record on its disk. Power off its node and skip ahead, or apply your own YAML, and see whether the record survives.
  ja: データベースが動いていて、ディスクにレコードが 1 件ある。ノードの電源を切って時間を進めたり、自分の YAML を適用したりして、レコードが残るか確かめよう。
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 1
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
  - sim write db-0
hints:
  - en: Run `kubectl drain node-a`, and watch the disk follow the pod.
    ja: '`kubectl drain node-a` を実行すると、ディスクが Pod について移動する。'
  - en: Run `kubectl delete pvc data-db-0`, and then `kubectl why`.
    ja: '`kubectl delete pvc data-db-0` の後に `kubectl why` を実行してみよう。'
