title: cannot find default snapshot class
operation: snapshot
persistence: permanent
confidence: certain
patterns:
  - 'cannot find default snapshot class'
  - 'default snapshot classes were found'
  - 'failed to take snapshot*without a snapshot class'
  - 'volumesnapshotclass.snapshot.storage.k8s.io "*" not found'
  - 'volumesnapshotclasses.snapshot.storage.k8s.io "*" not found'
  - 'failed to get VolumeSnapshotClass for provisioner'
  - 'failed to get VolumeSnapshotClass for StorageClass'
unless:
  - 'no matches for kind'
  - 'could not find the requested resource'
summary:
  en: >-
    The snapshot was not taken because no VolumeSnapshotClass could be selected for the volume's CSI
    driver.
  ja: ボリュームの CSI ドライバーに使う VolumeSnapshotClass を決められないため、スナップショットを作成できません。
explanation:
  en: >-
    The specified class does not exist, or the driver does not have exactly one default class.
    Velero also looks for a class that has a Velero label. Drivers without snapshot support have no
    class.
  ja: 指定されたクラスが存在しないか、ドライバーのデフォルトクラスが 1 つに定まりません。Velero は専用のラベルを持つクラスも探します。スナップショットに対応しないドライバーには、クラスがありません。
confirm:
  command: kubectl describe volumesnapshotclass
  en: >-
    Look for a class whose Driver matches the PV, and check its name, labels and is-default-class
    annotation.
  ja: Driver が PV と一致するクラスを探し、名前、ラベル、is-default-class アノテーションを確認します。
fix:
  en: >-
    Create a default class for the PV's CSI driver, with any parameters that the driver needs. If
    the error names a class, use that name.
  ja: PV の CSI ドライバー用にデフォルトのクラスを作成し、ドライバーに必要なパラメーターがあれば追加します。エラーにクラス名が示されている場合は、その名前を使います。
  yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotClass
    metadata:
      name: CLASS_NAME
      annotations:
        snapshot.storage.kubernetes.io/is-default-class: "true"
    driver: DRIVER_NAME
    deletionPolicy: Delete
risk:
  en: With this deletionPolicy, deleting a VolumeSnapshot also deletes the stored snapshot.
  ja: この deletionPolicy では、VolumeSnapshot を削除すると保存済みのスナップショットも削除されます。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/common-controller/snapshot_controller.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/util/csi/volume_snapshot.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/csi.md
examples:
  - >-
    Failed to set default snapshot class with error cannot find default snapshot class
near_misses:
  - >-
    volumesnapshotclass.snapshot.storage.k8s.io/fast created
  - >-
    failed to get VolumeSnapshotClass for StorageClass fast: no matches for kind
    "VolumeSnapshotClass"
causes:
  - id: snapshot-class-missing-for-velero
    clues:
      - 'failed to get VolumeSnapshotClass for'
    summary:
      en: >-
        Velero took no snapshot because it found no VolumeSnapshotClass to use for the volume's CSI
        driver.
      ja: ボリュームの CSI ドライバーに使える VolumeSnapshotClass が見つからないため、Velero がスナップショットを取得しませんでした。
    fix:
      en: >-
        Label the driver's VolumeSnapshotClass for Velero, creating it first if necessary. If the
        driver has no snapshots, use File System Backup.
      ja: ドライバーの VolumeSnapshotClass に Velero 用のラベルを付けます。クラスがなければ先に作成します。ドライバーがスナップショットに対応していない場合は、File System Backup を使います。
      command: kubectl label volumesnapshotclass CLASS_NAME velero.io/csi-volumesnapshot-class=true
    examples:
      - >-
        level=error msg="Error backing up item" error="failed to get VolumeSnapshotClass for
        StorageClass fast: error getting VolumeSnapshotClass: failed to get VolumeSnapshotClass for
        provisioner csi.example.com"
  - id: snapshot-class-multiple-defaults
    clues:
      - 'default snapshot classes were found'
    summary:
      en: >-
        The snapshot was not taken because its CSI driver has more than one default
        VolumeSnapshotClass.
      ja: CSI ドライバーにデフォルトの VolumeSnapshotClass が複数あるため、スナップショットを取得できませんでした。
    fix:
      en: Remove the default mark from all but one of the driver's classes.
      ja: ドライバーのクラスのうち、1 つを残してデフォルト指定を外します。
      command: kubectl annotate volumesnapshotclass EXTRA_CLASS snapshot.storage.kubernetes.io/is-default-class-
    examples:
      - >-
        Failed to set default snapshot class with error 2 default snapshot classes were found
