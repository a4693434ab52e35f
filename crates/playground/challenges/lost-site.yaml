title:
  en: Quorum, but no service
  ja: クォーラムは無事なのに動かない
description:
  en: site-b burned down ten minutes ago. etcd still has its quorum and kubectl works, but the database is down. Bring it back in site-a, with as many of its orders as can be saved.
  ja: site-b は 10 分前に焼失した。etcd はクォーラムを保ち kubectl も動くが、データベースは止まっている。注文をできるだけ多く救い出し、site-a で復旧させよう。
difficulty: hard
lesson: outage
scenario: quorum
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
  backup.yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshot
    metadata:
      name: nightly
    spec:
      source:
        persistentVolumeClaimName: data-db-0
  restore.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: restore-test
    spec:
      accessModes: [ReadWriteOnce]
      dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly}
      resources:
        requests:
          storage: 1Gi
setup:
  - kubectl cordon worker-a
  - kubectl apply -f app.yaml
  - kubectl uncordon worker-a
  - kubectl exec db-0 -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl apply -f backup.yaml
  - kubectl exec db-0 -- sh -c 'echo order-201 $RANDOM >> /data/orders.txt'
  - sim break site-b
  - sleep 10m
data: [orders.txt]
checks:
  - text:
      en: db-0 runs in site-a.
      ja: db-0 が site-a で動いている。
    command: kubectl get pod db-0 -o jsonpath='{.spec.nodeName} {.status.phase}' | grep -qE '(worker-a|cp-[12]) Running'
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: '`db` の Pod が、イメージ `db:1` で Ready になっている。'
    command: is_ready sts/db db:1
  - text:
      en: '`/data/orders.txt` has the first 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に最初の 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file sts/db /data/orders.txt
    prints: [orders.txt]
hints:
  - en: 'db-0 stays Terminating until Kubernetes knows that worker-b is off: `kubectl taint node worker-b node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` The replacement pod then stays Pending, because the disk was in site-b.'
    ja: 'worker-b が止まっていると Kubernetes に伝えるまで、db-0 は Terminating のままだ: `kubectl taint node worker-b node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` 伝えた後も、ディスクが site-b にあったため、代わりの Pod は Pending になる。'
  - en: '`kubectl get volumesnapshots` shows a copy that was kept outside the site.'
    ja: '`kubectl get volumesnapshots` を見ると、拠点の外に保管されたコピーがある。'
  - en: 'The StatefulSet uses whichever PVC is named `data-db-0`. Set `replicas: 0` in `app.yaml`, so that the StatefulSet does not create an empty PVC while you use `restore.yaml` to replace `data-db-0`.'
    ja: 'StatefulSet は `data-db-0` という名前の PVC を使う。この PVC を `restore.yaml` で差し替える。その間に StatefulSet が空の PVC を作らないよう、先に `app.yaml` で `replicas: 0` にしておこう。'
solution:
  - kubectl scale statefulset db --replicas=0
  - kubectl taint node worker-b node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - kubectl delete pvc data-db-0
  - sed s/restore-test/data-db-0/ restore.yaml | kubectl apply -f -
  - kubectl scale statefulset db --replicas=1
mistake:
  - kubectl replace --force -f backup.yaml
debrief:
  cause:
    en: The quorum of etcd keeps the API writable, but does not protect volumes. The disk existed only in site-b, so `order-201`, which came after the snapshot, is lost.
    ja: etcd のクォーラムがあれば API には書き込めるが、ボリュームまでは守られない。ディスクは site-b にしかなかったので、スナップショットの後に入った注文 `order-201` は失われた。
  trap:
    en: Recreating the VolumeSnapshot deletes the only copy of the orders, and there is no disk left to take a new snapshot of. With a new, empty PVC, the pod is Ready and has no orders.
    ja: VolumeSnapshot を作り直すと、注文の唯一のコピーが消える。ディスクはもうないので、スナップショットは取り直せない。新しい空の PVC を使うと、Pod は Ready になるが注文は残らない。
  production:
    en: Keep snapshots outside the site of their disk, and rehearse the restore. If you cannot afford to lose any write, replicate the data. Also replace cp-3, because etcd loses its quorum if either of its two remaining members fails.
    ja: スナップショットはディスクと別の拠点に保管し、復元を練習しておく。書き込みを 1 件も失えないなら、データを複製する。cp-3 も置き換える。残る 2 台のメンバーのどちらかが止まると、etcd はクォーラムを失うからだ。
