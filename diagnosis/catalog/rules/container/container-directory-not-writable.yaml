title: Path "…" must be a writable directory. It is not writable
operation: use-volume
persistence: permanent
confidence: generic
patterns:
  - 'directory is not writable'
  - 'directory /*is not writable'
  - 'directory ''/*is not writable'
  - 'directory "/*is not writable'
  - 'folder /*is not writable'
  - 'folder ''/*is not writable'
  - 'path ''/*is not writable'
  - '/data*is not writable'
  - '/var/lib/*is not writable'
  - 'is not readable and writable'
  - 'must be a writable directory. It is not writable'
  - 'Doesn''t have write permissions for /'
  - 'Insufficient permissions on directory'
  - 'no permission to create directory'
  - 'Unable to create directory /'
  - 'Unable to create data directory'
  - 'Unable to create snap directory'
  - 'Failed to create data directory'
  - 'Cannot write to data directory'
  - 'Cannot write to snap directory'
  - 'Cannot write to /var/solr'
  - 'Can''t create or write into the data directory'
  - 'Cannot write into "config" directory'
  - 'Folder /*is not accessible for user'
  - 'Unable to create the home directory*permission problem'
  - 'Error while creating file "/'
  - 'Unable to create mmap-ed active query log'
context:
  - '/data'
  - '-data'
  - '/var/lib/'
  - '/bitnami'
  - '/mnt/'
  - '/config'
  - '/storage'
  - '/var/www/'
  - '/var/opt/'
  - '/var/solr'
  - '/var/jenkins_home'
  - 'sonatype-work'
  - 'data directory'
  - 'storage directory'
  - '"config" directory'
  - 'on the mounted folder'
  - 'active query log'
  - 'is not writable by user'
  - 'cassandra'
  - 'logstash'
  - 'zookeeper'
  - 'PersistentVolume'
  - 'volumeMounts'
unless:
  - 'MountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Changing the directory owner'
  - '/.cache'
  - '/var/cache/'
  - 'cache directory'
  - '/tmp'
  - '/etc/'
  - '/proc/'
  - '/sys/'
  - 'site-packages'
  - 'socket is not writable'
  - 'property*is not writable'
  - 'Cannot install update'
  - 'no space left'
  - 'quota exceeded'
  - 'read-only file system'
  - 'input/output error'
  - 'not a directory'
  - 'file exists'
  - 'no such file'
summary:
  en: >-
    The application cannot write to its data directory, likely because root owns the volume and the
    application runs as another user.
  ja: アプリケーションがデータディレクトリに書き込めません。ボリュームの所有者が root で、別のユーザーで動作している可能性があります。
explanation:
  en: >-
    A new volume usually belongs to root and hides the directory that the image prepared. fsGroup
    makes it group-writable, except on hostPath and many NFS volumes. A read-only mount, a full
    volume or a path outside the volume can cause the same message.
  ja: 新しいボリュームの所有者は通常 root で、イメージが用意したディレクトリを覆い隠します。fsGroup でグループの書き込みを許可できますが、hostPath や多くの NFS ボリュームには効きません。読み取り専用のマウント、満杯のボリューム、ボリューム外のパスでも同じメッセージになります。
confirm:
  command: ls -ldn DIRECTORY
  en: >-
    In a pod that mounts the volume, compare the directory's owner with the application's UID.
    Replace DIRECTORY with the directory in the error or its parent.
  ja: ボリュームをマウントした Pod で、エラーのディレクトリかその親を指定して実行します。所有者をアプリケーションの UID と比べます。
fix:
  en: Set fsGroup. Kubernetes gives the volume to that group, and adds the container's user to it.
  ja: fsGroup を設定します。Kubernetes がボリュームをそのグループの所有にし、コンテナのユーザーをグループに加えます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      securityContext:
        fsGroup: 1000
then:
  - en: >-
      hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS server,
      with the container's UID.
    ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。UID はコンテナの UID です。
    risky: true
    command: chown -R UID VOLUME_DIRECTORY
risk:
  en: >-
    Change the owner only of a directory that this application alone uses, never of a system
    directory.
  ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/76053
  - https://github.com/helm/charts/issues/10491
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/service/StartupChecks.java
  - https://github.com/scylladb/scylla-tools-java/blob/4f1353ba4cbf1bee35dd5109730e3db02359f2e4/src/java/org/apache/cassandra/db/Directories.java
  - https://github.com/apache/zookeeper/blob/53a78e36f99602162643303ab330377fc383b41f/zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
  - https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/core/src/main/scala/kafka/log/LogManager.scala
  - https://github.com/Sonarr/Sonarr/blob/49df353fa14c453929b79f32144b2c8c86d94b09/src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs
  - https://github.com/owncloud/core/blob/0db82f53899a7486125cb6832ecfee44d61e8ee6/lib/private/legacy/util.php
  - https://github.com/h2database/h2database/blob/a5e059b660ca71bc7ff19b6eed00815b19f8ab04/h2/src/main/org/h2/res/_messages_en.prop
  - https://github.com/owncloud/core/blob/0db82f53899a7486125cb6832ecfee44d61e8ee6/lib/private/Setup.php
  - https://github.com/docker-solr/docker-solr/blob/70e930e6b59026502fd07a3e39f337b02609b836/scripts/init-var-solr
  - https://github.com/neo4j/docker-neo4j/blob/9df98ef9d8d19eaea2fd711f4ae0f9c8d70e9a82/docker-image-src/3.3/docker-entrypoint.sh
  - https://github.com/jenkinsci/jenkins/blob/ff9430ee1dc6e319349a488650d914444fe141f3/core/src/main/resources/hudson/util/NoHomeDir/index.properties
  - https://github.com/nats-io/nats-server/blob/1787eee035cf0253c201fa0f05afad92b6f296dc/server/jetstream.go
  - https://github.com/prometheus/prometheus/blob/v2.45.0/promql/query_logger.go
  - https://github.com/coreutils/coreutils/blob/aa0c0de3508e9150eb0ea610f696ee353dd9353d/src/chown.c
  - https://github.com/prometheus-operator/prometheus-operator/blob/14e14f790145bbbf23c2f56a3923dcf297d194fc/Documentation/platform/storage.md
examples:
  - >-
    ArgumentError: Path "/usr/share/logstash/data" must be a writable directory. It is not writable.
  - >-
    commitlog directory '/var/lib/cassandra/commitlog' or, if it does not already exist, an existing
    parent directory of it, is not readable and writable for the DSE.
  - >-
    Unable to create data directory /bitnami/zookeeper/data/version-2
  - >-
    Cannot write to /var/solr as 8983:8983
near_misses:
  - >-
    ===> Check if /var/lib/kafka/data is writable ...
  - >-
    /data/app: Bean property 'name' is not writable or has an invalid setter method
  - >-
    The directory '/data/.cache/pip' or its parent directory is not owned or is not writable by the
    current user.
causes:
  - id: container-not-writable-nfs
    clues:
      - 'Type: NFS'
      - 'nfs:'
      - 'nfs.csi.k8s.io'
      - 'nfs-client'
      - 'nfs-subdir'
      - 'nfs-storage'
      - 'storageClassName: nfs'
      - 'StorageClass: nfs'
    summary:
      en: >-
        The application cannot write, likely because another user owns the directory on the NFS
        server. Most NFS volumes ignore fsGroup.
      ja: アプリケーションが書き込めません。NFS サーバー上のディレクトリの所有者が別のユーザーである可能性があります。多くの NFS ボリュームに fsGroup は効きません。
    fix:
      en: >-
        On the NFS server, give the volume's directory to the container's UID. An init container
        cannot do this if the export squashes root.
      ja: NFS サーバーで、ボリュームのディレクトリの所有者をコンテナの UID に変更します。root squash が有効なエクスポートでは、Init コンテナからは変更できません。
      command: chown -R UID VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        Unable to create data directory /data/version-2 storageClassName: nfs-client
  - id: container-not-writable-hostpath
    clues:
      - 'hostPath'
      - 'local-path'
    summary:
      en: >-
        The application cannot write, likely because root owns its hostPath directory on the node.
        fsGroup has no effect on hostPath.
      ja: アプリケーションが書き込めません。ノード上の hostPath ディレクトリの所有者が root である可能性があります。hostPath に fsGroup は効きません。
    fix:
      en: >-
        Change the owner in an init container. UID is the application's user ID, and VOLUME_NAME is
        the volume's name in the pod.
      ja: Init コンテナで所有者を変更します。UID はアプリケーションのユーザー ID、VOLUME_NAME は Pod 内のボリューム名です。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          initContainers:
            - name: chown
              image: busybox:1.37
              command: [chown, -R, 'UID', /data]
              securityContext: {runAsUser: 0, runAsNonRoot: false}
              volumeMounts:
                - {name: VOLUME_NAME, mountPath: /data}
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        Unable to create data directory /data/version-2 Type: HostPath (bare host directory volume)
  - id: container-not-writable-prometheus
    clues:
      - 'mmap-ed active query log'
    summary:
      en: >-
        Prometheus cannot write to its volume, likely because root owns the volume and the image
        runs as user 65534.
      ja: Prometheus がボリュームに書き込めません。イメージはユーザー 65534 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: >-
        Give the volume to the container's group. If the pod sets runAsUser, as Prometheus Operator
        charts do, use that ID in both steps.
      ja: ボリュームをコンテナのグループの所有にします。Prometheus Operator のチャートのように runAsUser が設定されている場合は、どちらの手順でもその ID を使います。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 65534
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 65534 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        panic: Unable to create mmap-ed active query log
