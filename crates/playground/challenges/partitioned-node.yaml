title:
  en: A node is unreachable
  ja: ノードに到達できない
description:
  en: node-a has been NotReady for ten minutes, and nobody has checked the machine. Get the database running on another node without corrupting its data.
  ja: node-a は 10 分前から NotReady で、マシンの状態は誰も確認していない。データを壊さずに、データベースを別のノードで起動させよう。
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
  - kubectl cordon node-b node-c
  - kubectl apply -f app.yaml
  - kubectl uncordon node-b node-c
  - kubectl exec db-0 -- sh -c 'echo order-1 > /data/orders.txt'
  - sim disconnect node-a
  - sleep 10m
goal: {workload: db, file: /data/orders.txt, avoidNode: node-a}
hints:
  - en: NotReady means only that the heartbeats have stopped. The old pod may still be writing.
    ja: NotReady はハートビートが止まったことしか意味しない。古い Pod はまだ書き込んでいるかもしれない。
  - en: Power off the machine before you add the `out-of-service` taint.
    ja: '`out-of-service` の taint を付ける前に、マシンの電源を切ろう。'
solution:
  - sim power-off node-a
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
mistake:
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
