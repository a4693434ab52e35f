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
  en: >-
    Replace the PVC with one that requests an access mode that the driver supports, which for disks
    is ReadWriteOnce. If pods on several nodes must share the data, use a StorageClass for a shared
    filesystem such as NFS.
  ja: ドライバーが対応するアクセスモード(ディスクなら ReadWriteOnce)の新しい PVC を使う。複数のノードの Pod でデータを共有する必要がある場合は、NFS などの共有ファイルシステムの StorageClass を使います。
risk:
  en: >-
    The fix below involves replacing the PVC. Delete the old PVC only if it is still Pending,
    because deleting a Bound PVC can destroy its data.
  ja: PVC を削除するのは Pending の場合だけにしてください。Bound の PVC を削除すると、データを失うおそれがあります。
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
