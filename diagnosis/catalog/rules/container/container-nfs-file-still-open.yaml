title: 'unlink(…/.nfs…): Device or resource busy'
operation: use-volume
persistence: unknown
confidence: certain
patterns:
  - '.nfs0*resource busy'
  - 'resource busy*.nfs0'
summary:
  en: >-
    A file or directory on an NFS volume cannot be removed because a process still has a deleted
    file open.
  ja: 削除済みのファイルをプロセスがまだ開いているため、NFS ボリューム上のファイルやディレクトリを削除できません。
explanation:
  en: >-
    The NFS client renames an open file to .nfsXXXX instead of deleting it, and removes it when it
    is closed. Applications that delete open files, such as Kafka, fail repeatedly on NFS.
  ja: NFS クライアントは、開かれているファイルを削除せずに .nfsXXXX という名前に変更し、閉じられたときに削除します。Kafka など、開いたままのファイルを削除するアプリケーションは、NFS では繰り返し失敗します。
confirm:
  command: lsof FILE
  en: >-
    In each pod that uses the volume, check which process has the file open. Replace FILE with the
    .nfs file in the error.
  ja: ボリュームを使う Pod で、エラーにある .nfs ファイルを指定して実行します。該当するプロセスが表示されます。
fix:
  en: >-
    Stop the process or restart the pod that has the file open, then retry. If it recurs, move that
    directory to a block storage volume, or to an emptyDir if it is temporary.
  ja: ファイルを開いているプロセスを停止するか、その Pod を再起動してから再試行します。再発する場合は、そのディレクトリをブロックストレージのボリュームに移します(一時的なものは emptyDir)。
  by_hand: [stop-pods]
risk:
  en: >-
    Restarting the pod interrupts the application. If you move to another volume, keep the old PVC
    until you have copied the data.
  ja: 再起動するとアプリケーションが中断します。データをコピーするまで古い PVC を残してください。
sources:
  - https://github.com/nextcloud/updater/issues/259
  - https://github.com/winnfsd/winnfsd/issues/69
  - https://sbg.technology/2018/07/10/kafka-nfs/
examples:
  - >-
    PHP Warning: unlink(/mnt/nfs/ocs/.nfs0000000000017a9c00000001): Device or resource busy
  - >-
    EBUSY: resource busy or locked, unlink '/app/cache/.nfs000000000003a8e80000004a'
near_misses:
  - >-
    -rw-r--r-- 1 app app 0 Mar 7 15:54 .nfs0000000000017a9c00000001
