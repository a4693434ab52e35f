title: 'FATAL: database files are incompatible with server'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Upgrade after a crash is not supported'
  - 'Downgrade after a crash is not supported'
  - 'Upgrade is not supported after a crash'
  - 'Unsupported redo log format'
  - 'Can''t handle RDB format version'
  - 'cannot downgrade a node from version'
  - 'cannot upgrade a node from version'
  - 'is higher than the docker image version'
  - 'FATAL: database files are incompatible with server'
  - 'data directory was initialized by PostgreSQL version*not compatible with this version'
  - 'Invalid featureCompatibilityVersion document'
  - 'UPGRADE PROBLEM: The data files need to be fully upgraded'
  - 'found backend type fs, expected xl'
summary:
  en: >-
    The database cannot read its volume, likely because the data was written by a different version
    of the server.
  ja: データベースがボリュームを読み込めません。データが別のバージョンのサーバーで書き込まれた可能性があります。
explanation:
  en: >-
    A chart upgrade, a rollback or a floating tag changed the image, or a new release reused an old
    PVC. PostgreSQL cannot read data from another major version. Redis, Elasticsearch and Nextcloud
    cannot load a newer version's data. MySQL and MariaDB upgrade across redo log formats only after
    a clean shutdown.
  ja: チャートのアップグレード、ロールバック、固定していないタグでイメージが変わったか、新しいリリースが古い PVC を再利用しています。PostgreSQL は別のメジャーバージョンのデータを読み込めません。Redis、Elasticsearch、Nextcloud は新しいバージョンのデータを読み込めません。MySQL と MariaDB は、正常に停止した後でなければ REDO ログの形式をまたぐアップグレードができません。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --previous
  en: Compare the server version at startup with the version or format in the error.
  ja: 起動時に表示されるサーバーのバージョンを、エラーにあるバージョンや形式と比べます。
fix:
  en: Pin the image to the VERSION that wrote the data.
  ja: イメージを、データを書き込んだ VERSION に固定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          image: IMAGE:VERSION
then:
  - en: >-
      To change versions, dump the data and load it into a new volume. MySQL and MariaDB upgrade in
      place after a clean shutdown, and MongoDB one major version at a time.
    ja: バージョンを変えるには、データをダンプして新しいボリュームに読み込みます。MySQL と MariaDB は正常に停止した後であれば、MongoDB はメジャーバージョン 1 つずつであれば、そのままアップグレードできます。
risk:
  en: Snapshot the volume first. Do not delete the PVC or files such as redo logs.
  ja: 先にボリュームのスナップショットを取ってください。PVC や、REDO ログなどのファイルを削除しないでください。
sources:
  - https://github.com/bitnami/containers/issues/65688
  - https://github.com/lando/lando/issues/3463
  - https://github.com/docker-library/mysql/issues/1041
  - https://github.com/markshust/docker-magento/issues/170
  - https://github.com/ansible/eda-server/pull/419
  - https://github.com/crate/crate/blob/023a7ccf7f1e2b7bfb2dfafc8bcc7705cf6e1bd8/server/src/main/java/org/elasticsearch/env/NodeMetadata.java
  - https://github.com/nextcloud/docker/blob/4de1eed65a44c61ecce601ef1d27abd2059b52e6/docker-entrypoint.sh
  - https://github.com/WeblateOrg/helm/issues/493
  - https://github.com/bitnami/bitnami-docker-postgresql/issues/243
  - https://github.com/postgis/docker-postgis/issues/362
  - https://github.com/mongodb/mongodb-kubernetes-operator/issues/1478
  - https://github.com/toconnell/kdm-manager/issues/511
  - https://github.com/minio/minio/issues/15999
examples:
  - >-
    [ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB
    10.3.39.
  - >-
    # Can't handle RDB format version 11
  - >-
    cannot downgrade a node from version [7.17.0] to version [7.10.2]
  - >-
    2024-11-04 12:51:27.538 GMT [1] FATAL: database files are incompatible with server
  - >-
    DETAIL: The data directory was initialized by PostgreSQL version 16, which is not compatible
    with this version 17.0.
  - >-
    "Wrong mongod version","attr":{"error":"UPGRADE PROBLEM: Found an invalid
    featureCompatibilityVersion document
  - >-
    ** IMPORTANT: UPGRADE PROBLEM: The data files need to be fully upgraded to version 3.4 before
    attempting an upgrade to 3.6
  - >-
    ERROR Unable to use the drive /data: Drive /data: found backend type fs, expected xl or
    xl-single
near_misses:
  - >-
    Loading RDB produced by version 6.2.5
  - >-
    PostgreSQL Database directory appears to contain a database; Skipping initialization
