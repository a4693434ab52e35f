title:
  en: Expand a StatefulSet's volumes
  ja: StatefulSet のボリュームを拡張する
description:
  en: The database is running out of space. Give both replicas, and any future ones, 2Gi. Each must keep its own data.
  ja: データベースの容量が足りない。2 つのレプリカと今後のレプリカを 2Gi にしよう。各レプリカのデータは残すこと。
difficulty: hard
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
  - kubectl exec db-0 -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/shard-0.txt'
  - kubectl exec db-1 -- sh -c 'for n in $(seq 201 400); do echo order-$n $RANDOM; done > /data/shard-1.txt'
data: [shard-0.txt, shard-1.txt]
checks:
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: db がイメージ `db:1` で Ready になっている。
    command: |
      kubectl rollout status sts/db --timeout=1s
      test "$(kubectl get pods -l app=db -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | sort -u)" = db:1
      kubectl exec sts/db -- true
  - text:
      en: Each replica has its own orders, and can add one.
      ja: 各レプリカに自分の注文があり、追記できる。
    command: |
      kubectl delete pod db-0 db-1 --timeout=1m
      kubectl rollout status sts/db --timeout=2m
      kubectl exec db-0 -- sh -c 'cat /data/shard-0.txt && echo probe >> /data/shard-0.txt'
      kubectl exec db-1 -- sh -c 'cat /data/shard-1.txt && echo probe >> /data/shard-1.txt'
    prints: [shard-0.txt, shard-1.txt]
  - text:
      en: '`/data` has 2Gi on both replicas, and on a third one.'
      ja: 2 つのレプリカと、追加した 3 つ目のレプリカで `/data` が 2Gi ある。
    command: |
      has_room() { kubectl exec $1 -- sh -c 'df /data | grep -q /dev/ && fallocate -l 1850M /data/check'; }
      has_room db-0
      has_room db-1
      test "$(kubectl get sts db -o jsonpath='{.spec.volumeClaimTemplates[0].spec.resources.requests.storage}')" != 1Gi
      kubectl scale sts db --replicas=3
      kubectl rollout status sts/db --timeout=1m
      has_room db-2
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
debrief:
  cause:
    en: A StatefulSet uses `volumeClaimTemplates` only to create PVCs, and the field is immutable. Existing PVCs and future ones need separate changes.
    ja: StatefulSet は `volumeClaimTemplates` を PVC の作成時にだけ使い、このフィールドは変更できない。既存の PVC と今後の PVC には、別々の変更が必要になる。
  trap:
    en: 'With `whenDeleted: Delete`, recreating the StatefulSet without `--cascade=orphan` deletes every PVC.'
    ja: '`whenDeleted: Delete` があると、`--cascade=orphan` なしで StatefulSet を作り直したときにすべての PVC が削除される。'
  production:
    en: Take snapshots, patch each PVC, and wait for its new capacity. Then recreate the StatefulSet with `--cascade=orphan`.
    ja: スナップショットを取り、各 PVC を patch して容量が増えるのを待つ。その後 `--cascade=orphan` で StatefulSet を作り直す。
