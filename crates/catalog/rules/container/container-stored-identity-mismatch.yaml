operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Saved cluster name*!= configured name'
  - 'Stored node id*doesn''t match previous node id'
  - 'doesn''t match stored broker.id'
  - 'doesn''t match stored clusterId'
  - 'Invalid cluster.id in: *meta.properties'
summary:
  en: >-
    Kafka or Cassandra finds a different cluster or node ID on its volume, likely because the
    setting changed or an old PVC was reused.
  ja: Kafka または Cassandra のボリュームに、別のクラスターやノードの ID が保存されています。設定を変更したか、古い PVC を再利用した可能性があります。
explanation:
  en: >-
    Cassandra stores its cluster name on the volume, and Kafka its cluster ID and node ID. A
    StatefulSet's PVCs outlive helm uninstall by default, so a reinstall finds the old values.
    Kafka's cluster ID also changes if ZooKeeper loses its data or zookeeper.connect is wrong.
  ja: Cassandra はクラスター名を、Kafka はクラスター ID とノード ID をボリュームに保存します。StatefulSet の PVC はデフォルトでは helm uninstall の後も残るため、再インストールすると古い値が見つかります。ZooKeeper がデータを失った場合や zookeeper.connect が誤っている場合も、Kafka のクラスター ID は変わります。
confirm:
  command: kubectl get pvc,statefulset -n NAMESPACE
  en: >-
    Check whether the PVCs are older than their StatefulSet, or whether ZooKeeper has no PVC or a
    newer one. Otherwise, look for a changed setting.
  ja: StatefulSet より古い PVC がないか、ZooKeeper の PVC が存在しないか新しくなっていないかを確認します。該当しなければ、設定の変更を確認します。
fix:
  en: >-
    Check that the pod mounts its own volume. Then change the mismatched setting back to the stored
    value: cluster_name for Cassandra, or node.id (broker.id) or the KRaft cluster ID for Kafka. If
    Kafka uses ZooKeeper, check zookeeper.connect and restore ZooKeeper's original data. To start
    with no data instead, use new PVCs.
  ja: Pod が自身のボリュームをマウントしていることを確認する。次に、Cassandra の cluster_name、Kafka の node.id(broker.id)や KRaft のクラスター ID を、保存済みの値に設定する。ZooKeeper を使う場合は、zookeeper.connect を確認して元のデータを復元する。空の状態で始めるなら、新しい PVC を使う。
risk:
  en: >-
    Snapshot the volumes before you change anything. Do not empty the data directory, or edit or
    remove Kafka's meta.properties file, because you can lose data. Two brokers must not share a
    node ID.
  ja: 先にボリュームのスナップショットを取ってください。データを失うおそれがあるため、データディレクトリを空にしたり、Kafka の meta.properties ファイルを編集、削除したりしないでください。2 つのブローカーに同じノード ID を設定しないでください。
sources:
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/SystemKeyspace.java
  - https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java
  - https://github.com/apache/kafka/blob/3.5.0/core/src/main/scala/kafka/server/KafkaServer.scala
  - https://github.com/strimzi/strimzi-kafka-operator/issues/11516
  - https://github.com/conduktor/kafka-stack-docker-compose/issues/105
  - https://github.com/wurstmeister/kafka-docker/issues/559
examples:
  - >-
    ConfigurationException: Saved cluster name Test Cluster != configured name cassandra
  - >-
    kafka.common.InconsistentClusterIdException: The Cluster ID gKMT doesn't match stored clusterId
    Some(K6IR) in meta.properties. The broker is trying to join the wrong cluster.
  - >-
    Invalid cluster.id in: /var/lib/kafka/data-0/kafka-log0/meta.properties
near_misses:
  - >-
    Cluster name: Test Cluster
  - >-
    INFO Initiating client connection, connectString=zookeeper:2181
