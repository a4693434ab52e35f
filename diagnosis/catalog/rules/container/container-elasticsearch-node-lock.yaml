title: failed to obtain node locks, tried […]; maybe these locations are not writable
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
  en: Give the volume to Elasticsearch's group. For Bitnami images, use 1001 in both steps.
  ja: ボリュームを Elasticsearch のグループの所有にします。Bitnami のイメージでは、どちらの手順でも 1001 を使います。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      securityContext:
        fsGroup: 1000
then:
  - en: hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS server.
    ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
    risky: true
    command: chown -R 1000 VOLUME_DIRECTORY
risk:
  en: >-
    Change the owner only of the data directory. Do not delete node.lock, because two writers can
    corrupt the indices.
  ja: 所有者を変更するのはデータディレクトリだけにしてください。二重の書き込みでインデックスが壊れるため、node.lock は削除しないでください。
sources:
  - https://github.com/elastic/cloud-on-k8s/issues/7082
  - https://github.com/elastic/helm-charts/issues/359
  - https://github.com/bitnami/charts/issues/17834
  - https://github.com/elastic/elasticsearch/blob/0050493f79adcafe15440ce0b3e8db5d2466feae/docs/reference/setup/install/docker.asciidoc
examples:
  - >-
    java.lang.IllegalStateException: failed to obtain node locks, tried
    [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were
    started on the same data path?
near_misses:
  - >-
    failed to obtain in-memory shard lock
