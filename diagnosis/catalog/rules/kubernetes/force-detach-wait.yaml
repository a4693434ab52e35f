title: Volume is already exclusively attached to one node and can't be attached to another
simulated: true
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'already exclusively attached to one node'
  - 'Multi-Attach error for volume'
  - 'Waiting for detach for volume'
  - 'FailedAttachVolume'
  - 'ContainerCreating'
summary:
  en: The volume is still attached to the node on which its previous pod ran.
  ja: ボリュームが、以前の Pod が動いていたノードにアタッチされたままです。
explanation:
  en: >-
    A volume is detached after the old node has unmounted it. If that node is NotReady or gone,
    Kubernetes by default forces the detach 6 minutes after the old pod is removed. Restarting the
    controller manager restarts this wait. On a Ready node, a detach is never forced, so a long wait
    means that the unmount or the detach is failing.
  ja: ボリュームは、元のノードがアンマウントした後にデタッチされます。そのノードが NotReady か存在しない場合、既定では古い Pod がなくなってから 6 分後に強制的にデタッチされます。コントローラーマネージャーが再起動すると、この待ち時間は最初からになります。Ready のノードでは強制されないため、長く待つ場合はアンマウントかデタッチが失敗しています。
confirm:
  command: kubectl get volumeattachments
  en: Find the node to which the PV is attached, and check whether that node is Ready.
  ja: PV がアタッチされているノードを探し、そのノードが Ready か確認します。
fix:
  en: Wait about 7 minutes. Continue only if the old node is NotReady and you cannot wait.
  ja: 7 分ほど待ちます。元のノードが NotReady で、待てない場合にだけ次に進みます。
then:
  - en: Power off the old node.
    ja: 元のノードの電源を切ります。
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
examples:
  - >-
    Multi-Attach error for volume "pvc-1f0c" Volume is already exclusively attached to one node and
    can't be attached to another
  - >-
    Waiting for detach for volume "pvc-1f0c" Volume is already exclusively attached to one node,
    waiting on detach before it can be attached to another node
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"
