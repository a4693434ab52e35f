title: 'could not link file "pg_wal/…": Operation not supported'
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
  en: Check whether the PV's source is an SMB, NFS or FUSE driver, or a hostPath in a shared folder.
  ja: ソースが SMB、NFS、FUSE のドライバーか、共有フォルダー内の hostPath であることを確認します。
fix:
  en: >-
    Create a PVC with a StorageClass for block storage (BLOCK_CLASS), such as managed-csi on AKS,
    and move the database to it. The class of an existing PVC cannot be changed.
  ja: AKS の managed-csi など、ブロックストレージの StorageClass(BLOCK_CLASS)で PVC を作成し、データベースを移します。既存の PVC のクラスは変更できません。
  by_hand: [create-volume]
  yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: NEW_NAME
      namespace: NAMESPACE
    spec:
      storageClassName: BLOCK_CLASS
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: SIZE
risk:
  en: Keep the old PVC until you have copied the data.
  ja: データをコピーするまで、古い PVC を残してください。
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
