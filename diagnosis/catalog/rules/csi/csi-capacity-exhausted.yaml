title: failed to provision volume with StorageClass … code = ResourceExhausted
operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'failed to provision volume*code = ResourceExhausted'
  - 'failed to provision volume*not enough free space'
  - 'failed to allocate local storage for pvc*Insufficient'
unless:
  - 'rate limit'
  - 'ratelimit'
  - 'rate_limit'
  - 'too many'
  - 'throttl'
  - 'larger than max'
overrides:
  - csi-quota-exceeded
  - csi-no-space
  - csi-credentials-rejected
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - csi-provision-invalid-parameter
  - csi-permission-denied
summary:
  en: >-
    Provisioning failed, likely because the storage system does not have enough capacity available
    for the volume.
  ja: プロビジョニングに失敗しました。ストレージシステムに、ボリュームに使える容量が足りない可能性があります。
explanation:
  en: >-
    The pool, node or zone has no room for the volume. Some drivers report an exhausted quota in the
    same way. If the StorageClass uses WaitForFirstConsumer, the scheduler may try another node,
    which helps only if that node has access to free capacity.
  ja: プール、ノード、ゾーンにボリュームが収まりません。クォータの超過を同じように報告するドライバーもあります。WaitForFirstConsumer ではスケジューラーが別のノードを試すことがありますが、解消するのはそのノードから空き容量を使える場合だけです。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check the PVC's recent ProvisioningFailed events. If they all report a lack of capacity, the
    retries are not finding free space elsewhere.
  ja: PVC の最近の ProvisioningFailed イベントを確認します。すべてが容量の不足を示していれば、再試行してもほかの場所に空きが見つかっていません。
fix:
  en: >-
    Add capacity to the storage system, or raise the quota if one applies. Provisioning is retried
    automatically. If you cannot add capacity, use a new PVC with a StorageClass for another pool,
    zone or disk type. Requesting a smaller volume can also help, unless the driver allocates whole
    devices.
  ja: ストレージシステムに容量を追加するか、クォータがある場合は引き上げてください。プロビジョニングは自動的に再試行されます。容量を追加できない場合は、別のプール、ゾーン、ディスクタイプの StorageClass を指定した新しい PVC を使います。デバイス単位で割り当てるドライバーでなければ、より小さいボリュームを要求する方法もあります。
  by_hand: [create-volume]
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/pull/675
  - https://github.com/kubernetes-csi/csi-driver-host-path/pull/331
  - https://github.com/alibaba/open-local/issues/81
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted desc =
    requested capacity 53687091200 exceeds remaining capacity
  - >-
    failed to provision volume with StorageClass "local": rpc error: code = InvalidArgument desc =
    failed to allocate local storage for pvc app/data: Insufficient LVM storage on node worker-1
near_misses:
  - >-
    rpc error: code = ResourceExhausted desc = grpc: received message larger than max
