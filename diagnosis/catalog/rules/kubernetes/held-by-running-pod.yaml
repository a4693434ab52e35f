title: Multi-Attach error for volume … Volume is already used by pod(s)
simulated: true
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'Multi-Attach error for volume'
  - 'Volume is already used by'
  - 'Waiting for detach for volume'
  - 'FailedAttachVolume'
  - 'ContainerCreating'
summary:
  en: >-
    A pod on another node still uses the ReadWriteOnce volume, likely because a rolling update
    started the new pod first.
  ja: 別のノードの Pod が ReadWriteOnce のボリュームを使用中です。ローリングアップデートで新しい Pod が先に起動された可能性があります。
explanation:
  en: >-
    A ReadWriteOnce volume attaches to one node at a time. In a rolling update, the new pod waits
    for the volume while the old pod waits for the new one to be Ready. Pods that must run at the
    same time need the same node, a ReadWriteMany volume, or one PVC each, as in a StatefulSet.
  ja: ReadWriteOnce のボリュームは、同時に 1 つのノードにしかアタッチできません。ローリングアップデートでは、新しい Pod はボリュームを待ち、古い Pod は新しい Pod が Ready になるのを待ちます。同時に動かす Pod には、同じノード、ReadWriteMany のボリューム、または StatefulSet のような Pod ごとの PVC が必要です。
confirm:
  command: kubectl get pods -n NAMESPACE -o wide
  en: >-
    Check that the pod in the message is Running and belongs to the same Deployment. If it is stuck
    Terminating, check whether its node is NotReady.
  ja: メッセージの Pod が Running で、同じ Deployment に属しているか確認します。Terminating のままであれば、そのノードが NotReady でないか確認します。
fix:
  en: >-
    Change the Deployment's strategy to Recreate, so that the old pod stops first. Make the same
    change in its manifest or chart.
  ja: 古い Pod が先に停止するよう、Deployment の戦略を Recreate に変更します。マニフェストやチャートにも同じ変更を加えます。
  action: use-recreate-strategy
risk:
  en: With the Recreate strategy, this rollout and every later one cause downtime.
  ja: Recreate 戦略では、今回以降のロールアウトのたびにダウンタイムが発生します。
lesson: rollout
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
examples:
  - >-
    Multi-Attach error for volume "pvc-1f0c" Volume is already used by pod(s) web-5d8969f84c-88hdt
  - >-
    Waiting for detach for volume "pvc-1f0c" Volume is already used by 1 pod(s) in different
    namespaces
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"
