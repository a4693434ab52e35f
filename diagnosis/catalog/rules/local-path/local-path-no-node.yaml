title: configuration error, no node was specified
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'configuration error, no node was specified'
summary:
  en: >-
    The local volume provisioner has no node to create the volume on, likely because the
    StorageClass uses Immediate binding.
  ja: ローカルボリュームのプロビジョナーにノードが指定されていません。StorageClass のバインディングモードが Immediate である可能性があります。
explanation:
  en: >-
    Local Path Provisioner and OpenEBS Hostpath create the volume on the node that the scheduler
    selects. With Immediate, the default mode, provisioning starts before any node is selected.
  ja: Local Path Provisioner と OpenEBS Hostpath は、スケジューラーが選んだノードにボリュームを作成します。既定のモードである Immediate では、ノードが選ばれる前にプロビジョニングが始まります。
confirm:
  command: kubectl get storageclass
  en: Check the StorageClass's VOLUMEBINDINGMODE. Immediate confirms the cause.
  ja: この StorageClass の VOLUMEBINDINGMODE 列が Immediate であれば、これが原因です。
fix:
  en: >-
    volumeBindingMode cannot be patched. Save the StorageClass, delete it, and create it again with
    this mode.
  ja: volumeBindingMode は変更できません。StorageClass を保存してから削除し、次のモードで再作成します。
  yaml: |
    # StorageClass
    volumeBindingMode: WaitForFirstConsumer
then:
  - en: Create a pod that uses the PVC, without nodeName.
    ja: PVC を使う Pod を、nodeName を指定せずに作成します。
risk:
  en: >-
    Deleting a StorageClass keeps its volumes, but provisioning and expansion fail until it exists
    again.
  ja: StorageClass を削除してもボリュームは残りますが、再作成するまでプロビジョニングと拡張は失敗します。
lesson: volumes
sources:
  - https://github.com/rancher/local-path-provisioner/issues/332
  - https://github.com/rancher/local-path-provisioner/issues/30
  - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/provisioner.go
  - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/provisioner.go
examples:
  - >-
    failed to provision volume with StorageClass "local-path": configuration error, no node was
    specified
near_misses:
  - >-
    waiting for first consumer to be created before binding
