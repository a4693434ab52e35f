title:
  en: A node is dead
  ja: ノードが故障した
description:
  en: node-a lost power ten minutes ago, and will be scrapped. Get the database running on another node with its data.
  ja: node-a は 10 分前に電源が落ち、廃棄されることになった。データベースをデータごと別のノードで起動させよう。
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
  - sim power-off node-a
  - sleep 10m
goal: {workload: db, file: /data/orders.txt, avoidNode: node-a}
hints:
  - en: db-0 stays Terminating, because no kubelet confirms that it has stopped.
    ja: 停止を報告する kubelet がいないので、db-0 は Terminating のままになる。
  - en: You know that the machine is off. Tell Kubernetes with the taint `node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.
    ja: マシンが止まっていることを、taint `node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` で Kubernetes に伝えよう。
solution:
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
mistake:
  - kubectl delete pvc data-db-0 --wait=false
  - kubectl delete -f app.yaml
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - kubectl apply -f app.yaml
  - sleep 5m
