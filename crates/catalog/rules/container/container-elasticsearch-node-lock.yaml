operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'failed to obtain node lock'
summary:
  en: >-
    Elasticsearch cannot lock its data directory, likely because its user cannot write to the
    volume.
  ja: Elasticsearch がデータディレクトリをロックできません。実行ユーザーがボリュームに書き込めない可能性があります。
explanation:
  en: >-
    Elasticsearch and OpenSearch create node.lock in the data path. This fails if the volume belongs
    to root, which is typical for hostPath and NFS volumes that ignore fsGroup. It also fails if
    another pod uses the same directory, or if the NFS server does not grant the lock.
  ja: Elasticsearch と OpenSearch は、データパスに node.lock を作成します。ボリュームの所有者が root だと失敗し、fsGroup が効かない hostPath や NFS でよく起こります。別の Pod が同じディレクトリを使っている場合や、NFS サーバーがロックを許可しない場合も失敗します。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE | grep -e AccessDenied -e NoSuchFile -e LockObtainFailed
  en: >-
    Check which exception the log shows. AccessDeniedException or NoSuchFileException points to
    permissions. LockObtainFailedException points to another process.
  ja: AccessDeniedException か NoSuchFileException なら権限の問題です。LockObtainFailedException なら別のプロセスが原因です。
fix:
  en: >-
    Set fsGroup to 1000 (1001 for Bitnami images), or change the directory's owner to UID 1000 (1001
    for Bitnami) on the node or NFS server. If pods share the directory, give each its own volume
    with a StatefulSet.
  ja: fsGroup を 1000(Bitnami は 1001)にするか、ノードや NFS サーバーでディレクトリの所有者を UID 1000(Bitnami は 1001)に変更する。複数の Pod がディレクトリを共有している場合は、StatefulSet でそれぞれに専用のボリュームを割り当てる。
risk:
  en: >-
    Setting fsGroup restarts the pod. If you give each pod its own volume, the new volumes start
    empty, so keep the old PVC. Do not work around the error by deleting node.lock, because two
    writers can corrupt the indices.
  ja: fsGroup を設定すると Pod が再起動します。Pod ごとにボリュームを分ける場合、新しいボリュームは空なので古い PVC を残してください。2 つのプロセスが書き込むとインデックスが破損するおそれがあるため、node.lock を削除して回避しないでください。
sources:
  - https://github.com/elastic/cloud-on-k8s/issues/7082
  - https://github.com/elastic/helm-charts/issues/359
  - https://github.com/bitnami/charts/issues/17834
examples:
  - >-
    java.lang.IllegalStateException: failed to obtain node locks, tried
    [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were
    started on the same data path?
near_misses:
  - >-
    failed to obtain in-memory shard lock
