title: 'failed to delete subdirectory: unlinkat … permission denied'
operation: delete
persistence: unknown
confidence: likely
patterns:
  - 'failed to delete subdirectory: '
  - 'archive subdirectory(*) failed with'
  - 'volume deletion failed: unlinkat /persistentvolumes/'
  - 'Could not delete access point root directory'
unless:
  - 'root directory "/"'
  - 'stale file handle'
  - 'stale NFS file handle'
  - '/.snapshot'
summary:
  en: >-
    The PV stays Released, likely because the provisioner lacks permission to remove or archive its
    directory on the share.
  ja: プロビジョナーに共有上のディレクトリを削除またはアーカイブする権限がないため、PV が Released のままになっている可能性があります。
explanation:
  en: >-
    The provisioner mounts the share and removes the files itself. Root squashing, a read-only
    subdirectory, an EFS file system policy or a file that is still open can prevent this. Older NFS
    and SMB drivers also fail to archive a subDir that contains a slash.
  ja: プロビジョナーは共有をマウントし、自分でファイルを削除します。root squash、読み取り専用のサブディレクトリ、EFS のファイルシステムポリシー、開いたままのファイルがあると失敗します。古い NFS と SMB のドライバーは、スラッシュを含む subDir のアーカイブにも失敗します。
confirm:
  command: kubectl describe pv PV_NAME
  en: Find the path in the VolumeFailedDelete event, and check its owner and mode on the server.
  ja: VolumeFailedDelete イベントにパスが示されます。サーバーでその所有者とモードを確認します。
fix:
  en: >-
    To keep the remaining data, set the PV's reclaim policy to Retain. Otherwise, give the
    provisioner's user write access to the directory, stop any client that still uses it, and
    upgrade the driver.
  ja: 残っているデータを保持する場合は、PV の回収ポリシーを Retain にします。それ以外の場合は、プロビジョナーのユーザーにディレクトリへの書き込み権限を与え、まだ使っているクライアントを停止し、ドライバーをアップグレードします。
risk:
  en: >-
    Some files may already be deleted, and the next successful retry deletes the rest. Check that no
    other PV uses the directory.
  ja: 一部のファイルはすでに失われている可能性があり、次に再試行が成功すると残りも削除されます。ほかの PV がそのディレクトリを使っていないことを確認してください。
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/834
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/595
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/376
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1646
examples:
  - >-
    Warning VolumeFailedDelete rpc error: code = Internal desc = failed to delete subdirectory:
    unlinkat /tmp/pvc-1/pvc-1/dd: permission denied
  - >-
    delete "pvc-1": volume deletion failed: unlinkat /persistentvolumes/claim/debug.log: permission
    denied
  - >-
    rpc error: code = Internal desc = archive subdirectory(/tmp/pvc-1/default/a,
    /tmp/pvc-1/archived-default/a) failed with rename: no such file or directory
near_misses:
  - >-
    Could not delete access point root directory "/": unlinkat /var/lib/csi/pv/fsap-0482: device or
    resource busy
