title: 'Failed to allocate new volume: No space'
operation: provision
persistence: permanent
confidence: generic
patterns:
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
  - csi-capacity-exhausted
  - csi-quota-exceeded
  - csi-no-space
  - csi-credentials-rejected
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - csi-permission-denied
summary:
  en: Provisioning failed, likely because too few storage nodes have room for the volume's replicas.
  ja: プロビジョニングに失敗しました。ボリュームのレプリカを置けるストレージノードが足りない可能性があります。
explanation:
  en: >-
    Replicated storage, such as GlusterFS or LINSTOR, places each replica on a different node. Each
    of those nodes must be online and have enough free space in the pool that the volume uses.
  ja: GlusterFS や LINSTOR などのレプリケーションを行うストレージは、レプリカをそれぞれ別のノードに配置します。どのノードもオンラインで、ボリュームが使うプールに十分な空き容量がある必要があります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check that the parameters name an existing pool, if any, and do not request more replicas than
    there are storage nodes.
  ja: パラメーターで指定したプールが存在すること、レプリカ数がストレージノードの数以下であることを確認します。
fix:
  en: >-
    Bring any offline storage nodes back online, or add capacity or nodes. If the pool name or the
    replica count is wrong, use a new PVC with a corrected StorageClass. A smaller volume may also
    fit.
  ja: オフラインのストレージノードをオンラインに戻すか、容量やノードを追加してください。プール名やレプリカ数が誤っている場合は、修正した StorageClass で新しい PVC を使います。より小さいボリュームなら収まることもあります。
  by_hand: [create-volume]
risk:
  en: If you lower the replica count, the volume tolerates fewer node failures.
  ja: レプリカ数を減らすと、ボリュームが耐えられるノード障害の数が減ります。
lesson: volumes
sources:
  - https://github.com/heketi/heketi/issues/1643
  - https://github.com/LINBIT/linstor-server/issues/457
  - https://github.com/piraeusdatastore/linstor-csi/issues/193
examples:
  - >-
    Error: Failed to allocate new volume: No space
  - >-
    Error message: Autoplacer could not find diskful stor pool on node ubuntu matching
    resource-groups autoplace-settings
near_misses:
  - >-
    write /data/log: no space left on device
