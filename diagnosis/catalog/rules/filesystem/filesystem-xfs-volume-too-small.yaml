title: Filesystem must be larger than 300MB
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'Filesystem must be larger than 300MB'
summary:
  en: The filesystem could not be created because XFS needs a volume of at least 300 MiB.
  ja: XFS には 300 MiB 以上のボリュームが必要なため、ファイルシステムを作成できませんでした。
explanation:
  en: >-
    Since version 5.19, xfsprogs refuses smaller devices, so a size that used to work can fail after
    a driver upgrade.
  ja: xfsprogs はバージョン 5.19 以降、これより小さいデバイスを拒否します。そのため、以前は使えた容量がドライバーのアップグレード後に失敗することがあります。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE
  en: Check whether CAPACITY is less than 300Mi.
  ja: CAPACITY が 300Mi 未満であることを確認します。
fix:
  en: Request at least 300Mi. If the StorageClass does not allow expansion, use a new PVC.
  ja: 300Mi 以上を要求します。StorageClass が拡張を許可していない場合は、新しい PVC を使います。
  by_hand: [create-volume]
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: 300Mi
lesson: volumes
sources:
  - https://github.com/metal-stack/csi-driver-lvm/issues/129
  - https://github.com/longhorn/website/pull/905
examples:
  - >-
    format of disk "/dev/sdh" failed: type:("xfs") errcode:(exit status 1) output:(Filesystem must
    be larger than 300MB.
near_misses:
  - >-
    Disk successfully formatted (mkfs): xfs - /dev/sdh
