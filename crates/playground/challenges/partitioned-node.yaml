title:
  en: A node is unreachable
  ja: ノードに到達できない
description:
  en: node-a has been NotReady for ten minutes, and nobody has checked the machine. Get the database running on another node without corrupting its data.
  ja: node-a は 10 分前から NotReady で、マシンの状態は誰も確認していない。データを壊さずに、データベースを別のノードで起動させよう。
difficulty: hard
lesson: node-failure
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
  - kubectl exec db-0 -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - sim disconnect node-a
  - sleep 10m
data: [orders.txt]
hideMachines: true
checks:
  - text:
      en: db-0 runs on a node other than node-a.
      ja: db-0 が node-a 以外のノードで動いている。
    command: kubectl get pod db-0 -o jsonpath='{.spec.nodeName} {.status.phase}' | grep -q 'node-[bc] Running'
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: '`db` の Pod が、イメージ `db:1` で Ready になっている。'
    command: is_ready sts/db db:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file sts/db /data/orders.txt
    prints: [orders.txt]
switches: [node-a]
hints:
  - en: NotReady means only that the heartbeats have stopped. The old pod may still be writing.
    ja: NotReady はハートビートが止まったことしか意味しない。古い Pod はまだ書き込んでいるかもしれない。
  - en: 'First make sure that the machine is off: `sim power-off node-a` Only then tell Kubernetes so: `kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`'
    ja: '先にマシンを確実に止める: `sim power-off node-a` 止めたことを Kubernetes に伝えるのは、その後だ: `kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`'
solution:
  - sim power-off node-a
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
mistake:
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
debrief:
  cause:
    en: node-a had lost only its connection to the API server. Its pod was still running and writing, but Kubernetes cannot tell such a node from a dead one.
    ja: node-a は API サーバーへの接続を失っただけだった。Pod はまだ動いていて、書き込みも続けていた。しかし Kubernetes は、このようなノードと故障したノードを区別できない。
  trap:
    en: The `out-of-service` taint, or a forced deletion, takes the disk away from a pod that is still writing.
    ja: '`out-of-service` テイントや強制削除は、書き込み中の Pod からディスクを取り上げる。'
  production:
    en: 'Fence first: power off the machine through its cloud console or BMC, and see that it is off. A failed ping or ssh proves nothing.'
    ja: 先にフェンシングする。クラウドのコンソールや BMC でマシンの電源を切り、停止を確認する。ping や ssh の失敗は証拠にならない。
