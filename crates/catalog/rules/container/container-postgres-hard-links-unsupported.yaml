operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'could not link file*Operation not supported'
  - 'could not link file*Operation not permitted'
overrides:
  - container-chown-not-permitted
summary:
  en: >-
    PostgreSQL cannot create hard links on its volume, likely because the volume is a shared
    filesystem that does not support them.
  ja: PostgreSQL がボリューム上にハードリンクを作成できません。ハードリンクに対応していない共有ファイルシステムである可能性があります。
explanation:
  en: >-
    Some PostgreSQL versions use hard links to create write-ahead log (WAL) files. SMB shares such
    as Azure Files, FUSE mounts and folders shared with a VM often do not support hard links.
  ja: PostgreSQL の一部のバージョンは、先行書き込みログ(WAL)のファイルの作成にハードリンクを使います。Azure Files などの SMB 共有、FUSE のマウント、VM に共有したフォルダーは、ハードリンクに対応していないことがよくあります。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check whether the PV's source is an SMB, NFS or FUSE driver, or a hostPath in a shared folder.
  ja: ソースが SMB、NFS、FUSE のドライバーか、共有フォルダー内の hostPath であることを確認します。
fix:
  en: >-
    Move the database to a PVC that uses block storage with ext4 or XFS, such as one from the
    managed-csi StorageClass on AKS.
  ja: AKS の managed-csi など、ext4 か XFS を使うブロックストレージの StorageClass で PVC を用意する。
risk:
  en: >-
    If you move to a new volume, it starts empty. Keep the old PVC until you have copied and
    verified any data.
  ja: 新しいボリュームは空です。データをコピーして検証するまで、古い PVC を残してください。
sources:
  - https://github.com/docker-library/postgres/issues/548
  - https://github.com/bitnami/charts/issues/2618
examples:
  - >-
    LOG: could not link file "pg_wal/xlogtemp.29" to "pg_wal/000000010000000000000001": Operation
    not supported
near_misses:
  - >-
    LOG: could not link file "pg_wal/xlogtemp.29" to "pg_wal/000000010000000000000001": File exists
