title: 'chown: changing ownership of ''…/.snapshot'': Read-only file system'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - '/.snapshot:*read-only file system'
  - '/.snapshot/*read-only file system'
  - '/.snapshot'':*read-only file system'
  - '/.snapshot’:*read-only file system'
  - '/.snapshot"*read-only file system'
unless:
  - '/.snapshots'
overrides:
  - container-read-only-path
  - container-configmap-read-only
  - container-read-only-root-filesystem
summary:
  en: >-
    A recursive chown or a restore failed, likely because the NFS server shows a read-only .snapshot
    directory in the volume.
  ja: 再帰的な chown や復元に失敗しました。NFS サーバーがボリューム内に読み取り専用の .snapshot ディレクトリを表示している可能性があります。
explanation:
  en: >-
    NetApp and some other servers expose their snapshots in this directory, which not even root can
    change. The rest of the volume is writable.
  ja: NetApp などのサーバーは、このディレクトリでスナップショットを公開します。root でも変更できません。ボリュームの他の部分には書き込めます。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Check that the volume is an NFS export, and note its server and path.
  ja: ボリュームが NFS のエクスポートであることと、そのサーバーとパスを確認します。
fix:
  en: >-
    On the storage server, hide the snapshot directory from clients (snapshotDir: "false" for new
    Trident volumes). Alternatively, skip the recursive chown, or mount a new volume with a subPath.
    If you use Velero, take a new backup after hiding the directory.
  ja: >-
    ストレージサーバーで、スナップショットのディレクトリをクライアントから隠します(Trident の新しいボリュームでは snapshotDir: "false")。再帰的な chown を省くか、新しいボリュームを subPath でマウントする方法もあります。Velero では、隠した後にバックアップを取り直します。
risk:
  en: >-
    When you hide the snapshot directory, do not delete or disable the snapshots themselves. Adding
    a subPath hides existing data from the application.
  ja: スナップショット自体は削除や無効化をしないでください。subPath を追加すると、既存のデータがアプリケーションから見えなくなります。
sources:
  - https://github.com/docker-library/mongo/pull/347
  - https://github.com/kubesphere/ks-installer/issues/61
  - https://github.com/velero-io/velero/issues/5578
  - https://github.com/NetApp/trident/issues/536
examples:
  - >-
    chown: changing ownership of '/data/db/.snapshot': Read-only file system
  - >-
    stderr=ignoring error for /.snapshot: UtimesNano: read-only file system
near_misses:
  - >-
    chown: changing ownership of '/data/db': Read-only file system
  - >-
    open /data/.snapshot.tmp: read-only file system
