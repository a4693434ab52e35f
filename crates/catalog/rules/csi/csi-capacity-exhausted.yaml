operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'failed to provision volume*code = ResourceExhausted'
  - 'failed to provision volume*quota exceeded'
  - 'failed to provision volume*exceeded for quota'
  - 'failed to provision volume*Code: LimitExceeded'
  - 'failed to provision volume*error:LimitExceeded'
  - 'failed to provision volume*not enough free space'
  - 'Failed to allocate new volume: No space'
  - 'Not enough nodes fulfilling the following auto-place criteria'
  - 'Autoplacer could not find diskful stor pool'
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
summary:
  en: >-
    Provisioning failed, likely because the storage system is out of capacity or a quota has been
    reached.
  ja: プロビジョニングに失敗しました。ストレージの容量が不足しているか、クォータに達している可能性があります。
explanation:
  en: >-
    The pool, node or zone does not have room for the volume, or the account has reached its quota.
    If the storage is replicated, as with GlusterFS or LINSTOR, each replica needs an online node
    with free space. If the StorageClass uses WaitForFirstConsumer, the scheduler may try another
    node, which helps only if that node has access to free capacity.
  ja: プール、ノード、ゾーンにボリュームが収まらないか、アカウントがクォータに達しています。GlusterFS や LINSTOR などのレプリケーションを行うストレージでは、レプリカごとに空き容量のあるオンラインのノードが必要です。WaitForFirstConsumer ではスケジューラーが別のノードを試すことがありますが、解消するのはそのノードから空き容量を使える場合だけです。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check the PVC's events. The end of the error names the limit.
  ja: エラーの末尾に、どの上限かが示されます。
fix:
  en: >-
    Add capacity or nodes, raise the quota in the storage system, or request a smaller volume. Check
    that the StorageClass names an existing pool and has no more replicas than there are storage
    nodes.
  ja: 容量やノードを追加するか、ストレージシステムのクォータを引き上げるか、より小さいボリュームを要求する。StorageClass が存在するプールを指定していること、レプリカ数がストレージノードの数以下であることも確認します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/pull/675
  - https://github.com/kubernetes-csi/csi-driver-host-path/pull/331
  - https://github.com/heketi/heketi/issues/1643
  - https://github.com/LINBIT/linstor-server/issues/457
  - https://github.com/oracle/terraform-provider-oci/issues/204
  - https://github.com/piraeusdatastore/linstor-csi/issues/193
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted desc =
    requested capacity 53687091200 exceeds remaining capacity
  - >-
    Error: Failed to allocate new volume: No space
  - >-
    Error message: Autoplacer could not find diskful stor pool on node ubuntu matching
    resource-groups autoplace-settings
near_misses:
  - >-
    rpc error: code = ResourceExhausted desc = grpc: received message larger than max
