title:
  en: A node is dead
  ja: ノードが故障した
description:
  en: node-a died ten minutes ago, and does not boot any more. Get the database running on another node with its data.
  ja: node-a は 10 分前に故障し、もう起動しない。データベースをデータごと別のノードで起動させよう。
difficulty: medium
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
  - sim break node-a
  - sleep 10m
data: [orders.txt]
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
traps:
  - text:
      en: The new pod waited six minutes for its disk. Undo, and tell Kubernetes that node-a is off.
      ja: 新しい Pod はディスクを 6 分待った。操作を元に戻して、node-a が止まっていることを Kubernetes に伝えよう。
    command: |
      kubectl get node node-a
      test "$(kubectl get pod db-0 -o jsonpath='{.status.containerStatuses[0].restartCount}')" = 0
      # The prefix 1 keeps a minute such as 08 from being read as octal.
      minute() { echo 1$(kubectl get pod db-0 -o jsonpath="{$1}" | cut -d: -f2); }
      scheduled=$(minute '.status.conditions[?(@.type=="PodScheduled")].lastTransitionTime')
      started=$(minute '.status.containerStatuses[0].state.running.startedAt')
      test $(((started - scheduled + 60) % 60)) -ge 6
hints:
  - en: db-0 stays Terminating, because no kubelet confirms that it has stopped.
    ja: 停止を報告する kubelet がいないので、db-0 は Terminating のままになる。
  - en: 'You know that the machine is off. Tell Kubernetes with a taint: `kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`'
    ja: 'マシンが止まっていることは分かっている。それをテイントで Kubernetes に伝えよう: `kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`'
solution:
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
mistake:
  - kubectl delete pvc data-db-0 --wait=false
  - kubectl delete -f app.yaml
  - kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - kubectl apply -f app.yaml
  - sleep 5m
debrief:
  cause:
    en: Only a kubelet can confirm that a pod has stopped. Without that confirmation, db-0 stays Terminating, and a StatefulSet never runs two pods with the same name.
    ja: Pod の停止を確認できるのは kubelet だけだ。その確認がないと、db-0 は Terminating のまま残る。そして StatefulSet は、同じ名前の Pod を 2 つ同時には動かさない。
  trap:
    en: A forced deletion replaces the pod, but its disk stays attached to the dead node for six more minutes. Deleting the PVC loses the data.
    ja: 強制削除で Pod は置き換わるが、ディスクはさらに 6 分間、故障したノードにアタッチされたままになる。PVC を削除するとデータが消える。
  production:
    en: Confirm that the machine is off, then add the `out-of-service` taint. Remove the taint by hand if the node ever returns.
    ja: マシンの停止を確認してから `out-of-service` テイントを付ける。ノードが復帰したら、テイントは手動で外す。
