title: failed to mount unformatted volume as read only
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'cannot mount unformatted disk'
  - 'failed to mount unformatted volume as read only'
summary:
  en: >-
    The volume cannot be mounted because no filesystem was found on it, and a read-only mount cannot
    create one.
  ja: ボリュームにファイルシステムが見つからず、読み取り専用のマウントでは作成もできないため、マウントできません。
explanation:
  en: >-
    A new disk is formatted at its first read-write mount. Setting readOnly on the PV or the pod's
    volume, the ro mount option or ReadOnlyMany can prevent formatting, even if only the first pod
    to start mounts the volume read-only.
  ja: 新しいディスクのファイルシステムは、最初に読み書き可能でマウントしたときに作成されます。PV や Pod のボリュームの readOnly、ro マウントオプション、ReadOnlyMany があると、最初に起動する Pod だけが読み取り専用の場合でも作成できません。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Look for ReadOnly: true under Volumes. Also check the PV's readOnly, mountOptions and access
    modes.
  ja: >-
    Volumes に ReadOnly: true があるか確認します。PV の readOnly、mountOptions、アクセスモードも確認します。
fix:
  en: >-
    If the volume should already hold data, keep it read-only and check that the PV points to the
    right disk. For a new, empty volume, mount it read-write from one pod first, or set readOnly on
    the volumeMount instead of the volume.
  ja: データがあるはずなら、読み取り専用のまま、PV が正しいディスクを指しているか確認します。新しい空のボリュームなら、先に 1 つの Pod から読み書き可能でマウントするか、readOnly をボリュームではなく volumeMount に指定します。
risk:
  en: >-
    Mounting the volume read-write overwrites the device with an empty filesystem. If the volume
    should hold data, take a snapshot first.
  ja: 読み書き可能でマウントすると、デバイスは空のファイルシステムで上書きされます。データがあるはずなら、先にスナップショットを取ってください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/296
  - https://github.com/kubernetes/kubernetes/issues/58911
  - https://github.com/hpe-storage/csi-driver/issues/360
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : failed to mount unformatted volume as read
    only
  - >-
    cannot mount unformatted disk /dev/sdb as we are manipulating it in read-only mode
near_misses:
  - >-
    Disk "/dev/sdb" appears to be unformatted, attempting to format as type: "ext4"
