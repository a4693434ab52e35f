title: No snapshot found, but there are log entries. Something is broken
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'No snapshot found, but there are log entries. Something is broken'
overrides:
  - container-database-files-damaged
summary:
  en: >-
    ZooKeeper finds transaction logs but no snapshot, likely because it was upgraded from 3.4 or its
    dataDir was lost.
  ja: ZooKeeper にトランザクションログはありますが、スナップショットがありません。3.4 からアップグレードしたか、dataDir が失われた可能性があります。
explanation:
  en: >-
    ZooKeeper 3.4 can run without a snapshot, but later versions refuse to start. The snapshots are
    also missing if dataLogDir is on a persistent volume and dataDir is not.
  ja: ZooKeeper 3.4 はスナップショットがなくても動作しますが、それ以降のバージョンは起動を拒否します。dataLogDir だけが永続ボリュームにあり、dataDir がそうでない場合も、スナップショットが失われます。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check whether the image changed, and whether PVCs cover both dataDir and dataLogDir.
  ja: イメージが変わっていないか、dataDir と dataLogDir の両方が PVC 上にあるかを確認します。
fix:
  en: >-
    Back up the volumes. After an upgrade from 3.4, set snapshot.trust.empty=true (3.5.7 and later;
    3.5.6 can lose data) until a snapshot exists, then remove the setting. Otherwise, keep both
    dataDir and dataLogDir on PVCs, and restore a backup or resynchronize the server from a healthy
    quorum.
  ja: ボリュームをバックアップします。3.4 からのアップグレード後であれば、スナップショットが作成されるまで snapshot.trust.empty=true(3.5.7 以降。3.5.6 ではデータを失うおそれがあります)を設定し、その後に外します。それ以外の場合は、両方のディレクトリを PVC に置き、バックアップを復元するか、正常なクォーラムから再同期します。
risk:
  en: >-
    If snapshots were lost, setting snapshot.trust.empty starts the server with incomplete data.
    Restoring a backup loses the writes made after that backup.
  ja: スナップショットが失われている場合、snapshot.trust.empty を設定すると不完全なデータで起動します。復元すると、それ以降の書き込みは失われます。
sources:
  - https://github.com/apache/zookeeper/blob/53a78e36f99602162643303ab330377fc383b41f/zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
  - https://github.com/apache/zookeeper/blob/53a78e36f99602162643303ab330377fc383b41f/zookeeper-website/app/pages/_docs/docs/_mdx/admin-ops/administrators-guide/configuration-parameters.mdx
  - https://github.com/apache/zookeeper/commit/29394cb2e9f88d1cd3c6f358a115c12ee6e0b29f
examples:
  - >-
    Unable to load database on disk java.io.IOException: No snapshot found, but there are log
    entries. Something is broken!
near_misses:
  - >-
    No snapshot found, but there are log entries. This should only be allowed during upgrading.
