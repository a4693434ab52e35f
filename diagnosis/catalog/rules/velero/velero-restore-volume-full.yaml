title: 'pod volume restore failed: … no space left on device'
operation: restore
persistence: permanent
confidence: likely
patterns:
  - '/.velero: no space left on device'
  - 'pod volume restore failed*/host_pods/*no space left on device'
overrides:
  - container-volume-full
  - disk-pressure-node-disk-full
summary:
  en: >-
    Velero ran out of space in the restored volume, likely because the files need more room than the
    PVC provides.
  ja: Velero の復元先のボリュームで空き容量がなくなりました。ファイルが PVC の容量に収まらない可能性があります。
explanation:
  en: >-
    The new PVC has the original size. Sparse files are written at their full size by default, and a
    volume that was full at backup time has no room for Velero's marker file.
  ja: 新しい PVC は元と同じサイズです。スパースファイルは既定では全サイズ分が書き込まれます。また、バックアップ時に満杯だったボリュームには、Velero のマーカーファイルを置く余裕がありません。
confirm:
  command: kubectl get podvolumerestores -A -o yaml
  en: Compare totalBytes of the failed restore with the capacity of the PVC.
  ja: 失敗した復元の totalBytes を PVC の容量と比較します。
fix:
  en: >-
    Create a larger PVC with the same name in an empty namespace, and restore into it. For sparse
    files, add --write-sparse-files to velero restore create.
  ja: 空の Namespace に同じ名前でより大きな PVC を作成し、そこへ復元します。スパースファイルがある場合は、velero restore create に --write-sparse-files を付けます。
risk:
  en: >-
    The restored data may be incomplete. Do not start the application on it, and keep the backup. A
    restore into another namespace starts a second copy of the application.
  ja: 復元されたデータは不完全な場合があります。そのデータでアプリケーションを起動せず、バックアップを残してください。別の Namespace に復元すると、アプリケーションがもう 1 つ起動します。
sources:
  - https://github.com/velero-io/velero/issues/2812
  - https://github.com/velero-io/velero/issues/2298
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/restore-reference.md
examples:
  - >-
    pod volume restore failed: error restoring volume: error creating .velero directory for done
    file: mkdir /host_pods/6088/volumes/kubernetes.io~csi/pvc-ee79/mount/.velero: no space left on
    device
near_misses:
  - >-
    write /data/db: no space left on device
