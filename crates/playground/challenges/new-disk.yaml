title:
  en: PostgreSQL will not start
  ja: PostgreSQL が起動しない
description:
  en: The shop is moving to PostgreSQL, which crashes on its brand-new disk. Get it running on that disk. On its first start it loads `orders.sql` from the PVC `import`. Keep that file, which is the only copy of the orders.
  ja: ショップを PostgreSQL に移行中だ。ところが、ディスクは新品なのに PostgreSQL がクラッシュする。このディスクで起動させよう。初回の起動時に PVC `import` の `orders.sql` が読み込まれる。このファイルは注文の唯一のコピーなので、消さないこと。
difficulty: medium
files:
  .export.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: export
    spec:
      containers:
        - name: export
          image: busybox
          command: [sleep, infinity]
          volumeMounts:
            - {name: import, mountPath: /import}
      volumes:
        - name: import
          persistentVolumeClaim: {claimName: import}
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      replicas: 1
      strategy:
        type: Recreate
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
              volumeMounts:
                - name: data
                  mountPath: /var/lib/postgresql/data
                - name: import
                  mountPath: /docker-entrypoint-initdb.d
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
            - name: import
              persistentVolumeClaim: {claimName: import}
    ---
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
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: import
    spec:
      storageClassName: share
      accessModes: [ReadWriteMany]
      resources:
        requests:
          storage: 1Gi
setup:
  - kubectl apply -f app.yaml -f .export.yaml
  - |
    { echo 'CREATE TABLE orders (id int, total int); INSERT INTO orders VALUES'
      for n in $(seq 199); do echo "($n, $RANDOM),"; done; echo '(200, 980);'
    } | kubectl exec -i export -- sh -c 'cat > /import/orders.sql'
  - kubectl delete pod export
  - sleep 5m
data: [orders.sql]
checks:
  - text:
      en: PostgreSQL is running, and the table `orders` has the 200 orders.
      ja: PostgreSQL が動いていて、テーブル `orders` に 200 件の注文がある。
    command: |
      is_running deploy/db
      kubectl rollout status deploy/db --timeout=1s
      test "$(kubectl exec deploy/db -- psql -U postgres -Atc 'SELECT count(*) FROM orders')" -ge 200 ||
        fail 'It runs, but without the orders.' '動いてはいるが、注文がない。'
  - text:
      en: New orders are kept on the PVC `data`, even when the pod is replaced.
      ja: 新しい注文が PVC `data` に保存され、Pod を作り直しても残る。
    command: |
      is_running deploy/db
      kubectl exec deploy/db -- psql -U postgres -c 'INSERT INTO orders VALUES (-1, 0)' ||
        fail 'No order can be added.' '注文を追加できない。'
      replace_pods deploy/db
      kubectl exec deploy/db -- psql -U postgres -Atc 'SELECT id FROM orders WHERE id = -1' | grep -q 1 ||
        fail 'New orders are lost with the pod.' '新しい注文が Pod と一緒に消える。'
      claims=$(kubectl get pods -l app=db -o jsonpath='{.items[*].spec.volumes[*].persistentVolumeClaim.claimName}')
      test "$(echo $claims | tr ' ' '\n' | grep -vx import)" = data && kubectl exec deploy/db -- sh -c 'df "$PGDATA"' | grep -q ^/dev/ ||
        fail 'The orders are kept somewhere else.' '別の場所に保存されている。'
hints:
  - en: '`kubectl logs deploy/db` says why. A new ext4 disk has no files, but it has one directory.'
    ja: '理由は `kubectl logs deploy/db` で分かる。新しい ext4 のディスクにファイルはないが、ディレクトリが 1 つある。'
  - en: |-
      Give PostgreSQL a subdirectory of the disk. In `app.yaml`, add `subPath` to this mount, and press Apply:
      `- name: data
        mountPath: /var/lib/postgresql/data
        subPath: pgdata`
    ja: |-
      PostgreSQL にはディスクのサブディレクトリを渡そう。`app.yaml` でこのマウントに `subPath` を追加し、「適用」を押す:
      `- name: data
        mountPath: /var/lib/postgresql/data
        subPath: pgdata`
solution:
  - kubectl patch deployment db --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/subPath","value":"pgdata"}]'
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: Formatting a disk with ext4 creates `lost+found`, and `initdb` accepts only an empty directory. The same manifest works on minikube, whose volumes are plain directories.
    ja: ext4 でフォーマットしたディスクには `lost+found` がある。一方、`initdb` は空のディレクトリしか受け付けない。minikube ではボリュームがただのディレクトリなので、同じマニフェストでも動く。
  trap:
    en: With the disk mounted one level up, at `/var/lib/postgresql`, PostgreSQL starts without an error. But up to PostgreSQL 17, the image declares its own volume at `/var/lib/postgresql/data`, which is lost with the container. From version 18 on, `/var/lib/postgresql` is the right mount path.
    ja: ディスクを 1 つ上の `/var/lib/postgresql` にマウントすると、PostgreSQL はエラーなく起動する。しかし PostgreSQL 17 までのイメージは `/var/lib/postgresql/data` に独自のボリュームを宣言している。このボリュームはコンテナと一緒に消える。18 以降では、`/var/lib/postgresql` が正しいマウント先になる。
  production:
    en: Use `subPath`, or set `PGDATA` to a subdirectory, from the first day. If you add either one later, PostgreSQL creates an empty database in the subdirectory, and ignores its old files.
    ja: 最初から `subPath` を使うか、`PGDATA` をサブディレクトリにする。どちらも、後から設定すると PostgreSQL は元のファイルを無視し、サブディレクトリに空のデータベースを作る。
