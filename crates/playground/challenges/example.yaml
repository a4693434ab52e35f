title:
  en: Free play
  ja: 自由に試す
description:
  en: A stand-in for PostgreSQL is running, with the table `orders` on its disk. Power off its node and skip ahead, or apply your own YAML, and see whether the rows survive. Select a node or a disk in the picture for its switches.
  ja: PostgreSQL の代役が動いていて、ディスクにテーブル `orders` がある。ノードの電源を切って時間を進めたり、自分の YAML を適用したりして、行が残るか確かめよう。図のノードやディスクを選ぶと、操作用のスイッチが表示される。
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
              image: postgres:16
              env:
                - {name: POSTGRES_PASSWORD, value: example}
                - {name: PGUSER, value: postgres}
              volumeMounts:
                - name: data
                  mountPath: /var/lib/postgresql/data
                  subPath: pgdata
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
  - kubectl exec db-0 -- psql -c "CREATE TABLE orders (id serial, item text); INSERT INTO orders (item) VALUES ('tea'), ('rice')"
switches: [node-a]
hints:
  - en: Open the database with `kubectl exec -it db-0 -- psql`, type `INSERT INTO orders (item) VALUES ('miso');`, and leave it with `exit`.
    ja: "`kubectl exec -it db-0 -- psql` でデータベースを開き、`INSERT INTO orders (item) VALUES ('miso');` と入力して、`exit` で戻ろう。"
  - en: Run `kubectl drain node-a`, and watch the disk follow the pod. `kubectl exec db-0 -- psql -c "SELECT * FROM orders"` shows the rows.
    ja: '`kubectl drain node-a` を実行すると、ディスクが Pod と一緒に移動する。行は `kubectl exec db-0 -- psql -c "SELECT * FROM orders"` で確認できる。'
  - en: Now lose the rows on purpose. Run `kubectl delete pvc data-db-0 --wait=false` and then `kubectl why`. The PVC is not deleted while the pod uses it. After `kubectl delete pod db-0`, the disk is gone.
    ja: 最後に、わざとデータを消してみよう。`kubectl delete pvc data-db-0 --wait=false` の後に `kubectl why` を実行すると、PVC が Pod の終了を待っていると分かる。`kubectl delete pod db-0` を実行すると、ディスクも消える。
