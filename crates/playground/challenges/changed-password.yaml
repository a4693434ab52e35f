title:
  en: The new password does not work
  ja: 新しいパスワードが通らない
description:
  en: The database's password `plum` has leaked. Someone changed it to `quince` in the Secret and restarted everything, and now the shop cannot log in. Finish the change, and keep the orders.
  ja: データベースのパスワード `plum` が漏れた。誰かが Secret の値を `quince` に変えてすべてを再起動したところ、ショップがログインできなくなった。注文を残したまま、変更を完了させよう。
difficulty: medium
files:
  app.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db
    stringData:
      password: quince
    ---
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
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef: {name: db, key: password}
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
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      selector: {app: db}
      ports:
        - port: 5432
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop:1
              command:
                - sh
                - -c
                - psql -h db -U postgres -c 'SELECT count(*) FROM orders' && sleep infinity
              env:
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: {name: db, key: password}
setup:
  - sed s/quince/plum/ app.yaml | kubectl apply -f -
  - kubectl exec db-0 -- psql -U postgres -c 'CREATE TABLE orders (id serial, code text); INSERT INTO orders (code) SELECT md5(random()::text) FROM generate_series(1, 200)'
  - kubectl apply -f app.yaml
  - kubectl delete pods --all
  - sleep 5m
data: [orders]
checks:
  - text:
      en: The shop is running, and reads its 200 orders.
      ja: ショップが動いていて、200 件の注文を読める。
    command: |
      is_running deploy/web
      kubectl rollout status deploy/web --timeout=1s
      test "$(kubectl exec deploy/web -- psql -h db -U postgres -Atc 'SELECT count(*) FROM orders')" -ge 200 ||
        fail 'It runs, but cannot read all the orders.' '動いてはいるが、すべての注文は読めない。'
      kubectl exec db-0 -- sh -c 'cat "$PGDATA/base/postgres/orders"'
    prints: [orders]
  - text:
      en: The database refuses the leaked password.
      ja: データベースが、漏れたパスワードを拒否する。
    command: |
      kubectl exec db-0 -- env PGPASSWORD=plum psql -h db -U postgres -l 2>&1 | grep -q 'authentication failed'
hints:
  - en: Compare `kubectl logs deploy/web` with the first lines of `kubectl logs db-0`. The image uses `POSTGRES_PASSWORD` only when it initializes an empty directory.
    ja: '`kubectl logs deploy/web` と、`kubectl logs db-0` の冒頭の数行を見比べよう。イメージが `POSTGRES_PASSWORD` を使うのは、空のディレクトリを初期化するときだけだ。'
  - en: The password is stored in the database, so change it there. Inside the database's pod, psql needs no password. Run `kubectl exec db-0 -- psql -U postgres -c "ALTER USER postgres PASSWORD 'quince'"`.
    ja: パスワードはデータベースに保存されているので、そちらを変える。データベースの Pod の中では、psql にパスワードは要らない。`kubectl exec db-0 -- psql -U postgres -c "ALTER USER postgres PASSWORD 'quince'"` を実行しよう。
  - en: The shop waits up to five minutes between its attempts. `kubectl delete pod -l app=web` makes it try now.
    ja: ショップは再試行まで最大 5 分待つ。`kubectl delete pod -l app=web` を実行すると、すぐに再試行する。
solution:
  - kubectl exec db-0 -- psql -U postgres -c "ALTER USER postgres PASSWORD 'quince'"
  - kubectl delete pod -l app=web
mistake:
  - kubectl delete pvc data-db-0 --wait=false
  - kubectl delete pod db-0
debrief:
  cause:
    en: The image stores the password in the data directory on its first start, and ignores `POSTGRES_PASSWORD` afterward. The volume kept the old password along with the orders.
    ja: イメージは、初回の起動時にパスワードをデータディレクトリに保存する。それ以降は `POSTGRES_PASSWORD` を無視する。ボリュームには、注文と一緒に古いパスワードも残っていた。
  trap:
    en: A common tip online is to delete the PVC. The new password then works, on an empty database.
    ja: ネットでは PVC を削除せよという回答をよく見る。新しいパスワードは通るようになるが、データベースは空になる。
  production:
    en: Change the password in the database as well as in the Secret, and restart its clients. The real psql's `\password` keeps the password out of logs and shell history. The MySQL and MariaDB images also keep their first password.
    ja: Secret とデータベースの両方でパスワードを変え、クライアントを再起動する。実際の psql の `\password` を使えば、パスワードがログやシェルの履歴に残らない。MySQL と MariaDB のイメージも最初のパスワードを保持する。
