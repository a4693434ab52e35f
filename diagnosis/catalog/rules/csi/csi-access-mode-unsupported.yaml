title: VolumeCapability not supported
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'invalid access_mode, MULTI_NODE'
  - 'MULTI_NODE_MULTI_WRITER*not supported'
  - 'VolumeCapability not supported'
  - 'volume capabilities not supported'
  - 'multi-node writing is only supported for block'
  - 'invalid AccessModes*only AccessModes'
  - 'InvalidArgument*unsupported access mode'
  - 'InvalidArgument*access mode*not supported'
  - 'desc = Volume capability not supported'
  - 'capability at index * is not supported'
  - 'volume capabilities cannot be satisified: unsupported access mode'
unless:
  - 'invalid fstype'
summary:
  en: >-
    The driver rejected the volume, likely because it does not support the requested access mode,
    such as ReadWriteMany.
  ja: ドライバーがボリュームを拒否しました。ReadWriteMany など、要求されたアクセスモードに対応していない可能性があります。
explanation:
  en: >-
    Block storage with an ordinary filesystem can be mounted by only one node, so most disk drivers
    accept only ReadWriteOnce. Some drivers give the same error for an unsupported volumeMode.
  ja: 通常のファイルシステムを使うブロックストレージは 1 つのノードにしかマウントできないため、ディスク系のドライバーの多くは ReadWriteOnce だけを受け付けます。対応していない volumeMode に同じエラーを返すドライバーもあります。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Check whether accessModes has ReadWriteMany or ReadOnlyMany, and check volumeMode.
  ja: accessModes に ReadWriteMany や ReadOnlyMany があるかどうかと、volumeMode を確認します。
fix:
  en: Access modes are immutable, so recreate the PVC with ReadWriteOnce.
  ja: アクセスモードは変更できないため、PVC を ReadWriteOnce で再作成します。
  by_hand: [recreate-pvc]
  yaml: |
    # PersistentVolumeClaim
    spec:
      accessModes: [ReadWriteOnce]
then:
  - en: >-
      If pods on several nodes must share the files, use a StorageClass for a shared filesystem such
      as NFS instead.
    ja: 複数のノードの Pod でファイルを共有する場合は、代わりに NFS などの共有ファイルシステムの StorageClass を使います。
    alternative: true
    by_hand: [recreate-pvc]
risk:
  en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
lesson: volumes
sources:
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/281
  - https://github.com/storageos/charts/issues/89
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/pull/902
  - https://github.com/democratic-csi/democratic-csi/issues/2
  - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/issues/164
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "block": rpc error: code = InvalidArgument desc =
    VolumeCapability not supported
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument desc
    = capability at index 0 is not supported
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument desc
    = volume capabilities cannot be satisified: unsupported access mode MULTI_NODE_MULTI_WRITER
near_misses:
  - >-
    Enabling volume access mode: MULTI_NODE_MULTI_WRITER
causes:
  - id: ebs-access-mode-unsupported
    driver: aws-ebs
    title: Volume capabilities not supported
    patterns:
      - 'Volume capabilities not supported'
      - 'Volume capabilities*not supported. Only AccessModes'
      - 'multi-attach is only supported for io2'
      - 'only AccessModes [ReadWriteOnce] are supported'
    context:
      - 'ebs.csi.aws.com'
      - 'ebs.csi.eks.amazonaws.com'
      - 'aws-ebs'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'StorageClass "gp2'
      - 'StorageClass "gp3'
      - 'StorageClass "ebs'
      - 'volume "vol-0'
      - 'volume vol-0'
      - 'Only AccessModes[ReadWriteOnce] supported'
      - 'only supported for io2'
    unless:
      - 'Volume capabilities not supported: invalid access'
      - 'only filesystem volumes'
    summary:
      en: >-
        The EBS volume cannot be provisioned, likely because the PVC requests ReadWriteMany or
        ReadOnlyMany.
      ja: EBS ボリュームをプロビジョニングできません。PVC が ReadWriteMany または ReadOnlyMany を要求している可能性があります。
    fix:
      en: Access modes are immutable, so recreate the PVC with ReadWriteOnce.
      ja: アクセスモードは変更できないため、PVC を ReadWriteOnce で再作成します。
      by_hand: [recreate-pvc]
      yaml: |
        # PersistentVolumeClaim
        spec:
          accessModes: [ReadWriteOnce]
    then:
      - en: If pods on several nodes must share the files, use an EFS StorageClass instead.
        ja: 複数のノードの Pod でファイルを共有する場合は、代わりに EFS の StorageClass を使います。
        alternative: true
        by_hand: [recreate-pvc]
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2237
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2178
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/multi-attach.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "gp2": rpc error: code = InvalidArgument desc =
        Volume capabilities not supported
      - >-
        InvalidArgument desc = Volume capabilities MULTI_NODE_MULTI_WRITER not supported. Only
        AccessModes[ReadWriteOnce] supported.
    near_misses:
      - >-
        failed to provision volume with StorageClass "standard": Volume capabilities not supported
  - id: azure-disk-rwx-unsupported
    driver: azure-disk
    title: mountVolume is not supported for access mode
    confidence: certain
    patterns:
      - 'mountVolume is not supported for access mode'
      - 'is not supported for non-shared disk'
    overrides:
      - csi-access-mode-unsupported
    summary:
      en: >-
        The Azure Disk could not be provisioned because the PVC requests a multi-node access mode
        such as ReadWriteMany.
      ja: Azure Disk をプロビジョニングできません。PVC が ReadWriteMany など複数ノード用のアクセスモードを要求しています。
    fix:
      en: Access modes are immutable, so recreate the PVC with ReadWriteOnce.
      ja: アクセスモードは変更できないため、PVC を ReadWriteOnce で再作成します。
      by_hand: [recreate-pvc]
      yaml: |
        # PersistentVolumeClaim
        spec:
          accessModes: [ReadWriteOnce]
    then:
      - en: If pods on several nodes must share the files, use Azure Files instead.
        ja: 複数のノードの Pod でファイルを共有する場合は、代わりに Azure Files を使います。
        alternative: true
        by_hand: [recreate-pvc]
        yaml: |
          # PersistentVolumeClaim
          spec:
            accessModes: [ReadWriteMany]
            storageClassName: azurefile-csi
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
    sources:
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azureutils/azure_disk_utils.go
    examples:
      - >-
        failed to provision volume with StorageClass "managed-csi": rpc error: code =
        InvalidArgument desc = mountVolume is not supported for access mode: MULTI_NODE_MULTI_WRITER
    near_misses:
      - >-
        Failed to provision volume with StorageClass "gp2": invalid AccessModes [ReadWriteMany]:
        only AccessModes [ReadWriteOnce] are supported
  - id: gce-pd-read-write-many-unsupported
    driver: gce-pd
    title: specified multi writer with mount access type
    confidence: certain
    patterns:
      - 'specified multi writer with mount access type'
      - 'only AccessModes [ReadWriteOnce ReadOnlyMany] are supported'
      - 'VolumeContentSource must be provided when AccessMode is set to read only'
    summary:
      en: >-
        Compute Engine disks do not support the PVC's access mode: ReadWriteMany with a filesystem,
        or ReadOnlyMany without a data source.
      ja: Compute Engine のディスクは、PVC のアクセスモード(ファイルシステムでの ReadWriteMany、またはデータソースのない ReadOnlyMany)に対応していません。
    fix:
      en: Access modes are immutable, so recreate the PVC with ReadWriteOnce.
      ja: アクセスモードは変更できないため、PVC を ReadWriteOnce で再作成します。
      by_hand: [recreate-pvc]
      yaml: |
        # PersistentVolumeClaim
        spec:
          accessModes: [ReadWriteOnce]
    then:
      - en: >-
          If pods on several nodes must share the files, use a Filestore StorageClass, such as
          standard-rwx, instead.
        ja: 複数のノードの Pod でファイルを共有する場合は、代わりに Filestore の StorageClass (standard-rwx など) を使います。
        alternative: true
        by_hand: [recreate-pvc]
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
    sources:
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-pd-csi-driver/utils.go
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/2101
      - https://github.com/PrivateBin/helm-chart/issues/56
      - https://github.com/mappedinn/kubernetes-nfs-volume-on-gke/issues/1
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-pd-csi-driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument
        desc = VolumeCapabilities is invalid: specified multi writer with mount access type
      - >-
        Failed to provision volume with StorageClass "standard": invalid AccessModes
        [ReadWriteMany]: only AccessModes [ReadWriteOnce ReadOnlyMany] are supported
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument
        desc = VolumeContentSource must be provided when AccessMode is set to read only
    near_misses:
      - >-
        invalid AccessModes [ReadWriteMany]: only AccessModes [ReadWriteOnce] are supported
  - id: local-path-access-mode
    driver: local-path
    title: NodePath only supports ReadWriteOnce
    confidence: certain
    patterns:
      - 'Only support ReadWriteOnce access mode'
      - 'NodePath only supports ReadWriteOnce'
      - 'only ReadwriteOnce access mode is supported'
    summary:
      en: >-
        The PVC requests a multi-node access mode, but this provisioner creates node-local volumes
        that support only ReadWriteOnce.
      ja: PVC は複数ノード用のアクセスモードを要求していますが、このプロビジョナーが作るノードローカルのボリュームは ReadWriteOnce にしか対応していません。
    sources:
      - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/provisioner.go
      - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/README.md
      - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/provisioner.go
      - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/pkg/driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "local-path": NodePath only supports
        ReadWriteOnce and ReadWriteOncePod (1.22+) access modes
      - >-
        failed to provision volume with StorageClass "openebs-hostpath": Only support ReadWriteOnce
        access mode
    near_misses:
      - >-
        Access Modes: ReadWriteOnce
  - id: ceph-rbd-multi-node-filesystem
    driver: ceph
    title: multi node access modes are only supported on rbd `block` type volumes
    confidence: certain
    patterns:
      - 'multi node access modes are only supported on rbd'
    summary:
      en: Ceph RBD does not support ReadWriteMany for a volume with a filesystem.
      ja: Ceph RBD は、ファイルシステムを持つボリュームの ReadWriteMany に対応していません。
    fix:
      en: Access modes are immutable, so recreate the PVC with ReadWriteOnce.
      ja: アクセスモードは変更できないため、PVC を ReadWriteOnce で再作成します。
      by_hand: [recreate-pvc]
      yaml: |
        # PersistentVolumeClaim
        spec:
          accessModes: [ReadWriteOnce]
    then:
      - en: If pods on several nodes must share the files, use a CephFS StorageClass instead.
        ja: 複数のノードの Pod でファイルを共有する場合は、代わりに CephFS の StorageClass を使います。
        alternative: true
        by_hand: [recreate-pvc]
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
    sources:
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/controllerserver.go
    examples:
      - >-
        failed to provision volume with StorageClass "rook-ceph-block": rpc error: code =
        InvalidArgument desc = multi node access modes are only supported on rbd `block` type
        volumes
    near_misses:
      - >-
        rpc error: code = InvalidArgument desc = access mode MULTI_NODE_MULTI_WRITER is not
        supported
