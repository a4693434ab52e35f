title: Deletes are disabled. Use '--allow-delete' mount option to enable it
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'file overwrite is disabled by default'
  - 'Deletes are disabled. Use ''--allow-delete'''
  - 'operation not supported by Mountpoint'
  - 'is a remote inode and its attributes cannot be modified'
  - 'write NOT supported by Mountpoint'
summary:
  en: >-
    Mountpoint for S3 rejected a file operation that is disabled by default or that it does not
    support.
  ja: Mountpoint for S3 が、既定で無効になっているか未対応のファイル操作を拒否しました。
explanation:
  en: >-
    Mountpoint is not a full POSIX filesystem. Overwriting and deleting files require mount options.
    General purpose buckets do not support random writes, renames or changes to file attributes.
  ja: Mountpoint は完全な POSIX ファイルシステムではありません。上書きと削除にはマウントオプションが必要です。汎用バケットでは、ランダム書き込み、名前の変更、ファイル属性の変更はできません。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Check mountOptions for allow-overwrite and allow-delete.
  ja: mountOptions に allow-overwrite と allow-delete があるか確認します。
fix:
  en: >-
    Add the option that you need to the PV's mount options, and restart the pods. If the application
    needs renames or random writes, use EBS or EFS.
  ja: 必要なオプションを PV のマウントオプションに追加し、Pod を再起動します。名前の変更やランダム書き込みが必要なアプリケーションには、EBS か EFS を使います。
  by_hand: [stop-pods]
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - allow-overwrite
        - allow-delete
risk:
  en: >-
    Adding the allow-overwrite or allow-delete mount option lets pods permanently replace or delete
    objects. Enable bucket versioning first.
  ja: allow-overwrite や allow-delete を付けると、Pod がオブジェクトを完全に上書きまたは削除できます。先にバケットのバージョニングを有効にしてください。
sources:
  - https://github.com/awslabs/mountpoint-s3/blob/07dcd74236ce196bf9d8082469371196615a0a72/doc/TROUBLESHOOTING.md
examples:
  - >-
    mountpoint_s3::fuse: unlink failed: Deletes are disabled. Use '--allow-delete' mount option to
    enable it.
near_misses:
  - >-
    rm: cannot remove 'test-file.txt': Operation not permitted
