title: cannot schedule … more bytes to disk
operation: expand
persistence: permanent
confidence: certain
patterns:
  - 'cannot schedule *more bytes to disk'
summary:
  en: >-
    Longhorn rejected the expansion because a disk that holds one of the replicas has too little
    schedulable space.
  ja: レプリカのあるディスクに割り当て可能な容量が足りないため、Longhorn が拡張を拒否しました。
explanation:
  en: >-
    Each replica expands on its current disk, and free space alone is not enough. The total size of
    the disk's replicas must not exceed its unreserved capacity multiplied by the over-provisioning
    percentage. The disk must also keep the minimum percentage of free space.
  ja: 各レプリカは現在のディスク上で拡張されます。そのディスクの全レプリカの合計サイズが、予約分を除いた容量にオーバープロビジョニング率を掛けた値に収まり、最低限の空き容量も残る必要があります。空き容量があるだけでは足りません。
confirm:
  command: kubectl get nodes.longhorn.io -n longhorn-system -o yaml
  en: >-
    For the disk UUID in the message, compare storageScheduled and storageAvailable with
    storageMaximum and storageReserved.
  ja: メッセージにある UUID のディスクについて、storageScheduled と storageAvailable を storageMaximum、storageReserved と比べます。
fix:
  en: >-
    Enlarge the disk. If it is mostly empty, raise this percentage from its default of 100 instead.
    Then request the expansion again.
  ja: ディスクを拡張します。ほぼ空の場合は、代わりにこの割合をデフォルトの 100 から引き上げます。その後、もう一度拡張を要求します。
  yaml: |
    # values.yaml
    defaultSettings:
      storageOverProvisioningPercentage: PERCENT
risk:
  en: With over-provisioning, a disk can fill up and its replicas can fail.
  ja: オーバープロビジョニングでは、ディスクが満杯になり、レプリカが故障することがあります。
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/scheduler/replica_scheduler.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/nodes-and-volumes/nodes/scheduling.md
  - https://github.com/longhorn/longhorn/issues/4658
examples:
  - >-
    admission webhook "validator.longhorn.io" denied the request: error while
    CheckReplicasSizeExpansion for volume pvc-342e: cannot schedule 10737418240 more bytes to disk
    5f1c0b7e
near_misses:
  - >-
    volume pvc-342e invalid state attaching for controller volume expansion
