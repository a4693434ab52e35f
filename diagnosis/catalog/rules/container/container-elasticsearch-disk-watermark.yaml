title: disk usage exceeded flood-stage watermark
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'disk usage exceeded flood-stage watermark'
  - 'flood stage disk watermark [*] exceeded on'
  - 'flood-stage watermark [*] exceeded on'
  - 'high disk watermark [*] exceeded on'
  - 'index read-only / allow delete (api)'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - 'inotify'
  - 'fsnotify'
  - 'watcher'
  - 'failed to watch'
  - 'directory watch'
  - 'add watch'
  - 'cgroup'
  - 'keyring'
  - 'session key'
  - 'semget'
  - 'shmget'
  - 'semaphore'
  - 'mkfs'
  - 'mke2fs'
  - 'resize2fs'
  - 'tail: cannot watch'
  - 'RESOURCE_EXHAUSTED'
  - 'googleapi'
  - 'quota exceeded for'
  - 'no longer exceeded'
  - 'bpf'
  - 'msgget'
  - 'epoll_ctl'
  - 'netlink'
  - 'neighbor table'
  - '#sql'
  - 'fork/exec /proc/self/exe'
summary:
  en: >-
    Elasticsearch or OpenSearch is restricting writes or shard allocation, likely because its data
    volume is almost full.
  ja: Elasticsearch または OpenSearch が、書き込みやシャードの割り当てを制限しています。データボリュームがほぼ満杯の可能性があります。
explanation:
  en: >-
    By default, shards are moved off a node whose disk is 90% full (the high watermark), and indices
    become read-only at 95% (the flood stage). Volumes often fill up because old indices are
    retained too long.
  ja: デフォルトでは、ディスク使用率が 90%(high watermark)になるとシャードがほかのノードに移され、95%(flood stage)でインデックスが読み取り専用になります。古いインデックスの保持期間が長すぎる場合によく起こります。
confirm:
  command: df -h
  en: In the container, check the usage of the mount that holds the data.
  ja: コンテナ内で、データのあるマウントの使用率を確認します。
fix:
  en: >-
    Expand the PVC to a larger SIZE. Its StorageClass needs allowVolumeExpansion: true.
  ja: >-
    PVC をより大きい SIZE に拡張します。StorageClass に allowVolumeExpansion: true が必要です。
  action: expand-pvc
then:
  - en: >-
      For hostPath or local-path volumes, enlarge the node's disk instead. Writes resume when usage
      falls. Before Elasticsearch 7.4, also reset index.blocks.read_only_allow_delete.
    ja: hostPath や local-path では、代わりにノードのディスクを拡張します。使用率が下がると書き込みは再開します。Elasticsearch 7.4 より前では、index.blocks.read_only_allow_delete の解除も必要です。
    alternative: true
risk:
  en: An expanded volume cannot be shrunk. Never delete files from the data directory to free space.
  ja: 拡張したボリュームは縮小できません。空きを作るためにデータディレクトリのファイルを削除しないでください。
sources:
  - https://github.com/elastic/elasticsearch/issues/77906
  - https://github.com/elastic/docs-content/pull/4521
  - https://github.com/elastic/elasticsearch/pull/25541
  - https://github.com/crate/crate/blob/023a7ccf7f1e2b7bfb2dfafc8bcc7705cf6e1bd8/server/src/main/java/org/elasticsearch/cluster/metadata/IndexMetadata.java
examples:
  - >-
    index [logs] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index
    has read-only-allow-delete block]
near_misses:
  - >-
    high disk watermark [90%] no longer exceeded on [Df6x][es-0], but low disk watermark [85%] is
    still exceeded
