title:
  en: Expand a StatefulSet's volumes
  ja: StatefulSet のボリュームを拡張する
description:
  en: The database is running out of space. Give both replicas, and any future ones, 2Gi. Each must keep its own data.
  ja: データベースの容量が足りない。今ある 2 つのレプリカも、今後追加するレプリカも、容量を 2Gi にしよう。各レプリカのデータは残すこと。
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
  - for pod in db-0 db-1; do kubectl exec $pod -- fallocate -l 950M /data/index.db; done
data: [shard-0.txt, shard-1.txt]
checks:
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: '`db` の Pod が、イメージ `db:1` で Ready になっている。'
    command: is_ready sts/db db:1
  - text:
      en: Each replica has its own orders, and can add more.
      ja: 各レプリカに元の注文が残っていて、追記もできる。
    command: |
      replace_pods sts/db
      for n in 0 1; do
        kubectl exec db-$n -- sh -c "cat /data/shard-$n.txt && echo probe >> /data/shard-$n.txt" ||
          fail "db-$n cannot read and write shard-$n.txt." "db-$n が shard-$n.txt を読み書きできない。"
      done
    prints: [shard-0.txt, shard-1.txt]
  - text:
      en: '`/data` has 2Gi on both replicas, and on a new replica.'
      ja: 今ある 2 つのレプリカでも、新しいレプリカでも、`/data` の容量が 2Gi ある。
    command: |
      has_room() {
        kubectl exec $1 -- sh -c 'df /data | grep -q /dev/ && rm -f /data/index.db && fallocate -l 1850M /data/check' ||
          fail "$1 has less than 2Gi." "$1 の容量が足りない。"
      }
      is_running sts/db
      has_room db-0
      has_room db-1
      test "$(kubectl get sts db -o jsonpath='{.spec.volumeClaimTemplates[0].spec.resources.requests.storage}')" != 1Gi ||
        fail 'A new replica would get 1Gi.' '3 つ目は 1Gi になってしまう。'
      kubectl scale sts db --replicas=3
      kubectl rollout status sts/db --timeout=1m || fail 'A new replica does not start.' '3 つ目が起動しない。'
      has_room db-2
hints:
  - en: |-
      `volumeClaimTemplates` is immutable, but each PVC can be changed, as with `kubectl edit pvc data-db-0`. Expanding the file system then takes about a minute:
      `spec:
        resources:
          requests:
            storage: 2Gi`
    ja: |-
      `volumeClaimTemplates` は変更できないが、各 PVC は `kubectl edit pvc data-db-0` などで変更できる。ファイルシステムの拡張には 1 分ほどかかる:
      `spec:
        resources:
          requests:
            storage: 2Gi`
  - en: 'To change `volumeClaimTemplates`, recreate the StatefulSet. This command deletes it, but keeps its pods and PVCs: `kubectl delete sts db --cascade=orphan` Then change the `storage` request at the end of `app.yaml`, and press Apply.'
    ja: '`volumeClaimTemplates` を変えるには、StatefulSet を作り直す。次のコマンドは、Pod と PVC を残して StatefulSet だけを削除する: `kubectl delete sts db --cascade=orphan` その後、`app.yaml` の末尾にある `storage` の値を変えて「適用」を押そう。'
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
    ja: StatefulSet が `volumeClaimTemplates` を使うのは、PVC を作るときだけだ。しかも、このフィールドは変更できない。既存の PVC と今後の PVC には、別々の変更が必要になる。
  trap:
    en: 'With `whenDeleted: Delete`, recreating the StatefulSet without `--cascade=orphan` deletes every PVC.'
    ja: '`whenDeleted: Delete` があると、`--cascade=orphan` なしで StatefulSet を作り直したときにすべての PVC が削除される。'
  production:
    en: Take snapshots, patch each PVC, and wait for its new capacity. Then recreate the StatefulSet with `--cascade=orphan`.
    ja: まずスナップショットを取る。次に各 PVC にパッチを当て、容量が増えるのを待つ。最後に `--cascade=orphan` で StatefulSet を作り直す。
