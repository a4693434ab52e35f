title: 'migration failed (…): database is locked'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'database is locked'
context:
  - 'azurefile'
  - 'azure-file'
  - 'file.csi.azure.com'
  - 'cifs'
  - 'nfs'
  - 'efs.csi'
  - 'migration_log'
  - 'ReadWriteMany'
  - 'smb.csi'
  - 'csi-smb'
  - 'samba'
  - 'smb share'
  - 'smb mount'
unless:
  - 'sleeping then retrying'
  - 'kine'
  - 'dqlite'
summary:
  en: SQLite cannot lock its database, likely because the file is on an SMB or NFS volume.
  ja: SQLite がデータベースをロックできません。ファイルが SMB か NFS のボリューム上にある可能性があります。
explanation:
  en: >-
    SQLite depends on file locks that network filesystems implement differently. On SMB shares such
    as Azure Files, even the first migration can fail. The error also occurs if two pods open the
    same file, or under heavy concurrent writes on any disk.
  ja: SQLite はファイルロックに依存しますが、ネットワークファイルシステムではロックの動作が異なります。Azure Files などの SMB 共有では、最初のマイグレーションから失敗することがあります。2 つの Pod が同じファイルを開いた場合や、書き込みの競合が多い場合は、どのディスクでも起こります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check whether the StorageClass provides SMB or NFS, and whether Used By lists more than one pod.
  ja: StorageClass が SMB か NFS かどうか、Used By に複数の Pod があるかどうかを確認します。
fix:
  en: Move the database to a PVC on block storage, with one replica and the Recreate strategy.
  ja: データベースをブロックストレージの PVC に移し、レプリカを 1 つ、更新戦略を Recreate にします。
then:
  - en: If it must stay on SMB, add nobrl to the PV's mountOptions, and restart the pod.
    ja: SMB に置く必要がある場合は、PV の mountOptions に nobrl を追加して Pod を再起動します。
    alternative: true
    by_hand: [stop-pods]
    risky: true
    yaml: |
      # PersistentVolume
      spec:
        mountOptions:
          - nobrl
risk:
  en: >-
    With nobrl, a second pod can corrupt the database. Back it up first, while the application is
    stopped.
  ja: nobrl を設定すると、2 つ目の Pod がデータベースを壊すことがあります。先に、アプリケーションを停止した状態でバックアップしてください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/61767
  - https://github.com/kubernetes/kubernetes/issues/59755
  - https://github.com/bitnami/charts/issues/15494
  - https://github.com/helm/charts/issues/1071
examples:
  - >-
    Failed to start grafana. error: migration failed (id = create migration_log table): database is
    locked
near_misses:
  - >-
    msg="Database locked, sleeping then retrying" error="database is locked" retry=0 volume=nfs
  - >-
    migration failed: database is locked
  - >-
    System.Data.SQLite.SQLiteException (0x80004005): database is locked
