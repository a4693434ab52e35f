title: The hot-plug volume … is not ready
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'The hot-plug volume * is not ready'
summary:
  en: The mount failed, likely because Harvester has not hot-plugged the disk into the node's VM.
  ja: マウントに失敗しました。Harvester がノードの VM にディスクをホットプラグできていない可能性があります。
explanation:
  en: >-
    A short delay is normal. If the error persists, either the volume cannot attach in the Harvester
    cluster, for example because its StorageClass there is not migratable, or the guest cluster kept
    a stale VolumeAttachment after the VM restarted.
  ja: 短時間の遅れは正常です。続く場合は、Harvester 側の StorageClass が migratable でないなどの理由でボリュームをアタッチできていないか、VM の再起動後にゲストクラスターに古い VolumeAttachment が残っています。
confirm:
  command: kubectl describe vmi NODE_NAME -n VM_NAMESPACE
  en: >-
    In the Harvester cluster, check whether the volume is missing or not Ready under Volume Status.
    Replace VM_NAMESPACE with the VM's namespace.
  ja: Harvester クラスターに対して、VM の Namespace を指定して実行します。Volume Status にボリュームがないか、Ready でないことを確認します。
fix:
  en: >-
    If Volume Status lists the volume, fix the error in the events of its hp-volume pod, and use a
    Harvester StorageClass with migratable set to true. If the volume is not listed, scale the
    workload to zero, wait until the VolumeAttachment disappears, and scale it up again.
  ja: ボリュームが一覧にある場合は、hp-volume Pod のイベントに示されたエラーを解消し、migratable が true の Harvester の StorageClass を使います。一覧にない場合は、ワークロードを 0 にスケールし、VolumeAttachment が消えてから元に戻します。
  by_hand: [stop-workload, start-workload]
risk:
  en: >-
    Scaling to zero stops the workload. Switching to a different StorageClass affects only new,
    empty volumes.
  ja: 0 にスケールするとワークロードが停止します。別の StorageClass は、新しい空のボリュームにだけ適用されます。
sources:
  - https://github.com/harvester/harvester/issues/9347
  - https://github.com/harvester/harvester/issues/10588
  - https://github.com/harvester/harvester-csi-driver/blob/97b6c358d78468211be26b871f88de6bcaafd7e3/pkg/csi/node_server.go
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-5410" : rpc error: code = Aborted desc = The hot-plug
    volume pvc-5410 is not ready
near_misses:
  - >-
    Volume pvc-5410 is not ready: Replicas yet to connect to controller
