title:
  en: Free play
  ja: 自由に試す
description:
  en: A database is running, with the file `/data/orders.txt` on its disk. Power off its node and skip ahead, or apply your own YAML, and see whether the file survives. Click a node, a zone or a disk for its switches.
  ja: データベースが動いていて、ディスクに `/data/orders.txt` がある。ノードの電源を切って時間を進めたり、自分の YAML を適用したりして、ファイルが残るか確かめよう。ノード、ゾーン、ディスクをクリックすると、そのスイッチが出る。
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
              image: busybox
              command: [sleep, infinity]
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
switches: [node-a]
hints:
  - en: Open a shell in the pod with `kubectl exec -it db-0 -- sh`, and leave it with `exit`.
    ja: '`kubectl exec -it db-0 -- sh` で Pod のシェルを開き、`exit` で戻ろう。'
  - en: Run `kubectl drain node-a`, and watch the disk follow the pod.
    ja: '`kubectl drain node-a` を実行すると、ディスクが Pod について移動する。'
  - en: Run `kubectl delete pvc data-db-0`, and then `kubectl why`.
    ja: '`kubectl delete pvc data-db-0` の後に `kubectl why` を実行してみよう。'
