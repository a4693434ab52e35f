title: Filesystem has duplicate UUID
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'Filesystem has duplicate UUID'
summary:
  en: >-
    The XFS volume cannot be mounted because a filesystem with the same UUID is already mounted on
    the node.
  ja: 同じ UUID のファイルシステムがノードにマウント済みのため、XFS ボリュームをマウントできません。
explanation:
  en: >-
    A clone or a restored snapshot keeps its source's UUID, and XFS refuses to mount both on one
    node. A stale mount of the same volume has the same effect.
  ja: クローンやスナップショットから復元したボリュームはソースと同じ UUID を持ち、XFS は両方を同じノードにマウントすることを拒否します。同じボリュームの古いマウントが残っている場合も同様です。
confirm:
  command: lsblk -o NAME,FSTYPE,UUID,MOUNTPOINT
  en: On the pod's node, check whether two devices have the same UUID.
  ja: Pod のノードで実行します。2 つのデバイスの UUID が同じであることを確認します。
fix:
  en: For a clone or a restored snapshot, add nouuid to the PV's mount options.
  ja: クローンや復元したスナップショットでは、PV のマウントオプションに nouuid を追加します。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - nouuid
risk:
  en: >-
    Use the nouuid mount option only for separate volumes. Mounting the same disk twice through
    different paths corrupts it.
  ja: nouuid は別々のボリュームにだけ使ってください。同じディスクを異なるパスから二重にマウントすると破損します。
lesson: volumes
sources:
  - https://github.com/datto/dattobd/issues/205
  - https://github.com/hpe-storage/common-host-libs/pull/56
examples:
  - >-
    XFS (sdc): Filesystem has duplicate UUID a324b828-a926-4c4a-a0ec-ccca7dfcbbe6 - can't mount
near_misses:
  - >-
    XFS (sdc): Ending clean mount
