title: 'lock DB directory: resource temporarily unavailable'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'lock DB directory: resource temporarily unavailable'
  - 'Unable to lock*ibdata1*error: 11'
  - 'Unable to lock*ibdata1 error:11'
  - 'Can''t lock aria control file'
  - 'another mongod instance is already running'
  - 'mongod.lock*Resource temporarily unavailable'
  - 'DBPathInUse'
  - '/LOCK: Resource temporarily unavailable'
  - '/LOCK is already locked by another process'
  - 'Failed to acquire lock on file .lock'
  - 'Lock held by another program'
  - 'already another instance using the configured data directory'
  - 'Database may be already in use'
  - 'The file is locked: nio:'
  - 'The file is locked: /'
  - 'Another process is using this Badger database'
  - 'flock.lock*resource temporarily unavailable'
  - 'failed to open bolt file: timeout'
  - 'unable to open boltdb: timeout'
  - 'unable to open boltdb file timeout'
  - 'unable to lock level db at'
  - 'failed to create fsm: timeout'
unless:
  - 'Permission denied'
  - 'No locks available'
  - 'Read-only file system'
overrides:
  - container-elasticsearch-node-lock
summary:
  en: >-
    The database cannot lock its data directory, likely because another pod is still running on the
    same volume.
  ja: データベースがデータディレクトリをロックできません。別の Pod が同じボリュームでまだ動作している可能性があります。
explanation:
  en: >-
    A Deployment's rolling update starts the new pod before it stops the old one, and ReadWriteOnce
    allows both on one node. The new pod then never becomes ready. Replicas that share a PVC fail
    the same way. On NFS, a lock can also outlive a crashed node.
  ja: Deployment のローリングアップデートは古い Pod を止める前に新しい Pod を起動し、ReadWriteOnce でも同じノードなら両方がマウントできます。このとき新しい Pod は Ready になりません。PVC を共有するレプリカも同様に失敗します。NFS では、クラッシュしたノードのロックが残ることもあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check Used By for more than one running pod, which confirms the cause.
  ja: Used By に実行中の Pod が複数あれば、これが原因です。
fix:
  en: >-
    Run one replica, and make updates stop the old pod first. For several replicas, use a
    StatefulSet with volumeClaimTemplates.
  ja: レプリカを 1 つにし、更新時に古い Pod を先に停止させます。複数のレプリカが必要なら、volumeClaimTemplates を持つ StatefulSet を使います。
  by_hand: [stop-pods]
  yaml: |
    # Deployment
    spec:
      replicas: 1
      strategy:
        type: Recreate
        rollingUpdate: null
risk:
  en: >-
    Recreate causes downtime during updates. Never delete the lock file, because two writers corrupt
    the database.
  ja: Recreate では更新中に停止時間が生じます。二重の書き込みでデータベースが壊れるため、ロックファイルは削除しないでください。
lesson: rollout
sources:
  - https://github.com/lisenet/kubernetes-homelab/issues/7
  - https://github.com/docker-hardened-images/catalog/issues/554
  - https://github.com/sclorg/mysql-container/issues/182
  - https://github.com/bitnami/charts/issues/8039
  - https://github.com/kunobi-ninja/kache/pull/767
  - https://github.com/oracle/docker-images/issues/2032
  - https://github.com/elastic/logstash/blob/5e5356567fd548a0390c14def8ebd70acf85d04a/logstash-core/locales/en.yml
  - https://github.com/h2database/h2database/blob/a5e059b660ca71bc7ff19b6eed00815b19f8ab04/h2/src/main/org/h2/res/_messages_en.prop
  - https://github.com/h2database/h2database/blob/a5e059b660ca71bc7ff19b6eed00815b19f8ab04/h2/src/main/org/h2/mvstore/SingleFileStore.java
  - https://github.com/dgraph-io/badger/blob/34dba21bea3683c83684bb9f40d3495976e2828a/dir_unix.go
  - https://github.com/VictoriaMetrics/VictoriaMetrics/blob/b7ef6cc3ed35c607e053a8b7755fc3b896a10eaa/lib/fs/fs_unix.go
  - https://github.com/openbao/openbao/blob/df6ce2cebaa823979215c116a16820aa913fe3b1/internal/physical/raft/fsm.go
  - https://github.com/influxdata/influxdb/blob/v2.7.1/bolt/bbolt.go
  - https://github.com/bitnami/charts/issues/19834
  - https://github.com/hashicorp/vault/issues/8078
examples:
  - >-
    opening storage failed: lock DB directory: resource temporarily unavailable
  - >-
    [ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11
  - >-
    mariadbd: Can't lock aria control file '/var/lib/mysql/aria_log_control' for exclusive use,
    error: 11. Will retry for 30 seconds
  - >-
    Database may be already in use: "/opt/keycloak/data/h2/keycloakdb.mv.db"
  - >-
    [E] Failed to create queue "mail": unable to lock level db at /data/queues/common: resource
    temporarily unavailable
  - >-
    Error initializing storage of type raft: failed to create fsm: timeout
near_misses:
  - >-
    DBPathInUse: Unable to create/open the lock file: /data/db/mongod.lock (Permission denied)
