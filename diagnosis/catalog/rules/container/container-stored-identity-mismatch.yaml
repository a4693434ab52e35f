title: 'Invalid cluster.id in: …/meta.properties'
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
    Kafka's volume holds another cluster ID, likely because a reinstall generated a new ID and
    reused the old PVC.
  ja: Kafka のボリュームに別のクラスター ID が保存されています。再インストールで新しい ID が生成され、古い PVC が再利用された可能性があります。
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
    On every broker and controller, set the cluster ID to the stored one, which follows "but read"
    in the error. Bitnami's variable is KAFKA_KRAFT_CLUSTER_ID, and Strimzi uses status.clusterId of
    the Kafka resource.
  ja: すべてのブローカーとコントローラーで、クラスター ID を保存済みの値(エラーの「but read」の後)に設定します。Bitnami では KAFKA_KRAFT_CLUSTER_ID、Strimzi では Kafka リソースの status.clusterId で指定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          env:
            - name: CLUSTER_ID
              value: STORED_ID
risk:
  en: >-
    Snapshot the volumes first. Do not empty the data directory or delete meta.properties, because
    that can lose data.
  ja: 先にボリュームのスナップショットを取ってください。データを失うおそれがあるため、データディレクトリを空にしたり meta.properties を削除したりしないでください。
sources:
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/SystemKeyspace.java
  - https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java
  - https://github.com/apache/kafka/blob/3.5.0/core/src/main/scala/kafka/server/KafkaServer.scala
  - https://github.com/strimzi/strimzi-kafka-operator/issues/11516
  - https://github.com/conduktor/kafka-stack-docker-compose/issues/105
  - https://github.com/wurstmeister/kafka-docker/issues/559
  - https://github.com/GoogleCloudPlatform/click-to-deploy/issues/2812
  - https://github.com/bitnami/bitnami-docker-kafka/issues/106
  - https://github.com/strimzi/strimzi-kafka-operator/discussions/10082
examples:
  - >-
    Invalid cluster.id in: /var/lib/kafka/data-0/kafka-log0/meta.properties
near_misses:
  - >-
    Cluster name: Test Cluster
  - >-
    INFO Initiating client connection, connectString=zookeeper:2181
causes:
  - id: container-stored-kraft-cluster-id
    clues:
      - 'KafkaRaftServer'
      - 'zookeeper.connect = null'
      - 'PROCESS_ROLES'
    examples:
      - >-
        Invalid cluster.id in: /var/lib/kafka/data/meta.properties zookeeper.connect = null
  - id: container-stored-zookeeper-data-lost
    title: The Cluster ID … doesn't match stored clusterId … in meta.properties
    clues:
      - 'doesn''t match stored clusterId'
      - 'zookeeper'
    summary:
      en: >-
        Kafka sees a new cluster ID, likely because ZooKeeper lost its data, which was not on a
        volume or was outside the mountPath.
      ja: Kafka のクラスター ID が変わっています。ZooKeeper のデータがボリューム上にないか mountPath の外にあり、失われた可能性があります。
    fix:
      en: Mount a PVC at ZooKeeper's dataDir and dataLogDir (see zoo.cfg).
      ja: ZooKeeper の dataDir と dataLogDir(zoo.cfg を参照)に PVC をマウントします。
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: DATA_DIR
    then:
      - en: >-
          Restore ZooKeeper's data. Without a backup, put the new cluster.id in each broker's
          meta.properties, and recreate the topics.
        ja: ZooKeeper のデータを復元します。バックアップがなければ、各ブローカーの meta.properties の cluster.id を新しい値にして、トピックを作り直します。
    risk:
      en: >-
        First snapshot all volumes and copy ZooKeeper's directories. Changing cluster.id can lose
        the topics' messages.
      ja: 先にすべてのボリュームのスナップショットを取り、ZooKeeper のディレクトリをコピーしてください。cluster.id を変更すると、トピックのメッセージを失うことがあります。
    examples:
      - >-
        Invalid cluster.id in: /kafka/logs/meta.properties image: zookeeper:3.8
      - >-
        kafka.common.InconsistentClusterIdException: The Cluster ID gKMT doesn't match stored
        clusterId Some(K6IR) in meta.properties. The broker is trying to join the wrong cluster.
  - id: container-stored-node-id
    clues:
      - 'doesn''t match stored broker.id'
      - 'doesn''t match previous node id'
    summary:
      en: >-
        Kafka's volume holds another node ID, likely because the setting changed or the pod mounts
        another broker's volume.
      ja: Kafka のボリュームに別のノード ID が保存されています。設定を変更したか、別のブローカーのボリュームをマウントしている可能性があります。
    fix:
      en: >-
        Check that the pod mounts its own volume. Then set node.id (broker.id) back to the value in
        meta.properties. Two brokers must not share an ID.
      ja: Pod が自身のボリュームをマウントしていることを確認し、node.id(broker.id)を meta.properties の値に戻します。2 つのブローカーに同じ ID は設定できません。
      by_hand: [change-pod-template]
    risk:
      en: >-
        Snapshot the volumes first. Do not empty the data directory or delete meta.properties,
        because that can lose data.
      ja: 先にボリュームのスナップショットを取ってください。データを失うおそれがあるため、データディレクトリを空にしたり meta.properties を削除したりしないでください。
    examples:
      - >-
        Configured broker.id 1 doesn't match stored broker.id Some(0) in meta.properties
  - id: container-stored-cassandra-name
    title: Saved cluster name … != configured name
    clues:
      - 'Saved cluster name'
    summary:
      en: >-
        Cassandra's volume holds another cluster name, likely because the setting changed or an old
        PVC was reused.
      ja: Cassandra のボリュームに別のクラスター名が保存されています。設定を変更したか、古い PVC を再利用した可能性があります。
    fix:
      en: Set the cluster name back to the saved name in the error.
      ja: クラスター名を、エラーにある保存済みの名前に戻します。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              env:
                - name: CASSANDRA_CLUSTER_NAME
                  value: SAVED_NAME
    examples:
      - >-
        ConfigurationException: Saved cluster name Test Cluster != configured name cassandra
