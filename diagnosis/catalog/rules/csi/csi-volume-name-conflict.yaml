title: volume has already been created with a different size
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*code = AlreadyExists'
  - 'volume has already been created with a different size'
  - 'already exists with same name and different capacity'
  - 'already exists, but its capacity'
  - 'but with smaller size already exist'
  - 'ContainerQuotaDowngradeNotAllowed'
unless:
  - 'Parameters on this idempotent request'
  - 'IdempotentParameterMismatch'
  - 'An operation with the given'
summary:
  en: >-
    Provisioning failed, likely because the driver found a volume of the same name whose size or
    settings differ from the request.
  ja: 同じ名前でサイズや設定が要求と異なるボリュームをドライバーが見つけたため、プロビジョニングに失敗した可能性があります。
explanation:
  en: >-
    If a StorageClass names a fixed share or bucket, every PVC maps to the same volume. Otherwise,
    the volume is likely left over from a failed provisioning attempt, and the error from that
    attempt is the real cause. The driver may also misread the size that the storage system reports.
  ja: StorageClass で共有やバケットの名前を固定すると、すべての PVC が同じものに対応付けられます。それ以外の場合、そのボリュームは途中で失敗した以前の試行の残りで、最初のエラーが本当の原因です。ストレージシステムが報告するサイズをドライバーが読み違えていることもあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Read the earliest ProvisioningFailed event. If it shows a different error, that error is likely
    the real cause.
  ja: 最初の ProvisioningFailed イベントを読みます。別のエラーが示されていれば、それが本当の原因の可能性があります。
fix:
  en: >-
    Fix any error in the earliest ProvisioningFailed event, and check that the driver supports the
    storage system's version. Then recreate the PVC so that the volume gets a new name. If the
    StorageClass sets a fixed shareName or bucket, either use a StorageClass without that parameter
    or request the size of the existing volume.
  ja: 最初の ProvisioningFailed イベントのエラーを解消し、ドライバーがストレージシステムのバージョンに対応していることを確認してください。その後、PVC を再作成して新しいボリューム名にします。StorageClass で shareName や bucket を固定している場合は、そのパラメーターのない StorageClass を使うか、既存のボリュームと同じサイズを要求します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate the PVC only while it is Pending. The conflicting volume may hold another PVC's data.
  ja: PVC の再作成は Pending の間だけにしてください。競合しているボリュームには、別の PVC のデータが入っていることがあります。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/ctrox/csi-s3/issues/105
  - https://github.com/democratic-csi/democratic-csi/issues/264
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/456
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1090
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = AlreadyExists desc =
    volume has already been created with a different size, existing size: -, required_bytes:
    10737418240
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = AlreadyExists desc =
    Volume with the same name: test1 but with smaller size already exist
  - >-
    ContainerQuotaDowngradeNotAllowed: Cannot downgrade quota at this moment.
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Aborted desc = an
    operation with the given Volume ID pvc-1 already exists
