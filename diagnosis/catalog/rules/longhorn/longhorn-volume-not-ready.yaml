title: volume … is not ready for workloads
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'volume *is not ready for workloads'
summary:
  en: >-
    Longhorn refuses to attach the volume, likely because its replicas cannot be scheduled on any
    disk or have all failed.
  ja: Longhorn がボリュームのアタッチを拒否しました。レプリカを配置できるディスクがないか、すべてのレプリカが故障している可能性があります。
explanation:
  en: >-
    For a new volume, the usual cause is too little schedulable disk space or too few storage nodes
    for numberOfReplicas. A volume that worked before is often faulted after a node or disk failure.
    Longhorn also refuses to attach a volume that has not finished detaching, cloning or restoring.
  ja: 新しいボリュームでは、割り当て可能なディスク容量の不足か、numberOfReplicas に対するストレージノードの不足が主な原因です。以前は使えていたボリュームでは、ノードやディスクの障害で faulted になっていることがよくあります。デタッチ、クローン、リストアが終わっていないボリュームも、アタッチを拒否されます。
confirm:
  command: kubectl get volumes.longhorn.io -n longhorn-system
  en: >-
    Check the volume's status. False under SCHEDULED means that replicas cannot be scheduled, and
    faulted under ROBUSTNESS means that all replicas have failed.
  ja: SCHEDULED が False ならレプリカを配置できていません。ROBUSTNESS が faulted ならすべてのレプリカが故障しています。
fix:
  en: >-
    For a new volume, add a Longhorn disk. If the disks are mostly empty but fully allocated, raise
    this percentage from its default of 100 instead.
  ja: 新しいボリュームの場合は、Longhorn のディスクを追加します。割り当て済みでも実際にはほぼ空の場合は、代わりにこの割合をデフォルトの 100 から引き上げます。
  yaml: |
    # values.yaml
    defaultSettings:
      storageOverProvisioningPercentage: PERCENT
then:
  - en: >-
      If the volume worked before and is now faulted, bring its replicas' nodes and disks back so
      that Longhorn can salvage it.
    ja: 以前は動いていたボリュームが faulted の場合は、Longhorn がサルベージできるように、レプリカのノードとディスクを復旧します。
risk:
  en: >-
    Over-provisioned disks can fill up. Do not delete failed replicas, which may hold the only copy
    of the data.
  ja: オーバープロビジョニングしたディスクは満杯になることがあります。故障したレプリカはデータの唯一のコピーの場合があるため、削除しないでください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/types/volumes.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/longhorn/longhorn/issues/10146
  - https://github.com/longhorn/longhorn/issues/9968
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-daa797b1" : rpc error: code = Aborted desc = volume
    pvc-daa797b1 is not ready for workloads
near_misses:
  - >-
    Webhook configuration longhorn-webhook-validator is not ready
