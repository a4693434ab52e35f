title: NodeNotReady … Node is not ready
simulated: true
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'NodeNotReady'
  - 'Node is not ready'
  - 'Marking for deletion Pod'
  - 'node.kubernetes.io/unreachable'
  - 'Multi-Attach error for volume'
  - 'Terminating'
summary:
  en: >-
    The node is NotReady, so its pods cannot finish terminating and their volumes stay attached to
    it.
  ja: ノードが NotReady のため、Pod が終了を完了できず、ボリュームがアタッチされたままになっています。
explanation:
  en: >-
    A silent node becomes NotReady within about a minute, and its pods are evicted 5 minutes later.
    They stay Terminating, because only the kubelet can confirm that they have stopped. Until then,
    a StatefulSet creates no replacement, and the new pod of a Deployment reports a Multi-Attach
    error. Waiting helps only if the node comes back.
  ja: 応答しないノードは 1 分ほどで NotReady になり、その 5 分後に Pod が退避されます。停止を確認できるのは kubelet だけなので、Pod は Terminating のまま残ります。その間、StatefulSet は代わりの Pod を作成せず、Deployment の新しい Pod は Multi-Attach エラーになります。待って解消するのは、ノードが復帰した場合だけです。
confirm:
  command: kubectl get nodes
  en: Check that the node of the Terminating pod is NotReady.
  ja: Terminating の Pod があるノードが NotReady であることを確認します。
fix:
  en: If the node can be restarted, restart it, and you are done. Otherwise, power it off.
  ja: ノードを再起動できる場合は、再起動すれば完了です。できない場合は電源を切ります。
then:
  - en: >-
      Once it is off, release its volumes (Kubernetes 1.26 or later). Remove the taint when the node
      recovers.
    ja: 電源が切れたら、ボリュームを解放します (Kubernetes 1.26 以降)。ノードが復旧したら taint を外します。
    risky: true
    action: taint-out-of-service
risk:
  en: >-
    If the tainted node is still running, two pods can write to one disk or file and corrupt it. The
    taint also deletes its pods' ephemeral volumes.
  ja: taint を付けたノードがまだ動いていると、2 つの Pod が同じディスクやファイルに書き込み、破損させるおそれがあります。Pod のエフェメラルボリュームも削除されます。
lesson: node-failure
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
examples:
  - >-
    Warning NodeNotReady 18m node-controller Node is not ready
  - >-
    Marking for deletion Pod blog/web-bcd557559-rc6lj
near_misses:
  - >-
    Node worker-1 status is now: NodeReady
