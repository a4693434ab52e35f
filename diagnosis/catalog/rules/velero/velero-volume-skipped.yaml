title: is a hostPath volume which is not supported for pod volume backup
operation: snapshot
persistence: permanent
confidence: certain
patterns:
  - 'is a hostPath volume which is not supported for pod volume backup'
summary:
  en: Velero skipped the volume's data because File System Backup does not support hostPath volumes.
  ja: ファイルシステムバックアップは hostPath ボリュームに対応していないため、Velero がボリュームのデータをスキップしました。
explanation:
  en: >-
    Velero also skips PVCs bound to hostPath PVs, which local-path-provisioner creates by default.
    The backup can be Completed and still contain no data for the volume.
  ja: local-path-provisioner がデフォルトで作成するような、hostPath の PV にバインドされた PVC も対象外です。バックアップが Completed でも、そのボリュームのデータは含まれません。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,CLAIM:.spec.claimRef.name,HOSTPATH:.spec.hostPath.path
  en: Check the HOSTPATH column. Velero skips PVs that have a path there.
  ja: HOSTPATH のある PV はスキップされます。
fix:
  en: With local-path-provisioner, make new PVCs use local volumes.
  ja: local-path-provisioner では、新しい PVC が local ボリュームを使うようにします。
  yaml: |
    # StorageClass
    metadata:
      annotations:
        defaultVolumeType: local
then:
  - en: Pause writes, copy the data to a new PVC with a local or CSI volume, and take a new backup.
    ja: 書き込みを止め、local または CSI のボリュームを使う新しい PVC にデータをコピーして、バックアップを取り直します。
risk:
  en: >-
    Existing backups do not contain this volume's data. Keep the old volume until you have tested a
    restore.
  ja: 既存のバックアップに、このボリュームのデータは含まれていません。復元を試すまで、古いボリュームは残してください。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/podvolume/backupper.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
examples:
  - >-
    level=warning msg="Volume data in pod app/db-0 is a hostPath volume which is not supported for
    pod volume backup, skipping"
near_misses:
  - >-
    Persistent volume is not a supported volume type for Velero-native volumeSnapshotter snapshot,
    skipping.
