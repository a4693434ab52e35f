title: 'mkdir: cannot create directory …: Permission denied'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'cannot create dir*permission denied'
  - 'can''t create dir*permission denied'
  - 'could not create dir*permission denied'
  - 'unable to create dir*permission denied'
  - 'failed to create dir*permission denied'
  - 'cannot create regular file*permission denied'
  - 'could not create lock file*permission denied'
  - 'could not create file*permission denied'
  - 'create /*: permission denied'
  - 'create ''/*: permission denied'
  - 'open /*: permission denied'
  - 'mkdir /*: permission denied'
  - 'Errcode: 13 - Permission denied'
  - 'Errcode: 13 "Permission denied'
  - '(Errcode: 13)'
  - 'cannot touch*permission denied'
  - 'touch: /*permission denied'
  - 'cannot open directory*permission denied'
  - 'cannot access ''/*permission denied'
  - 'could not open file*permission denied'
  - 'could not open directory*permission denied'
  - 'could not access directory*permission denied'
  - 'mkdir() "/*permission denied'
  - 'open() "/*permission denied'
  - '[Errno 13] Permission denied: ''/'
  - 'EACCES: permission denied, mkdir'
  - 'EACCES: permission denied, open'
  - 'EACCES: permission denied, scandir'
  - 'EACCES: permission denied, access'
  - 'java.nio.file.AccessDeniedException: /'
  - 'AccessDeniedException[/'
  - 'FileNotFoundException: /*(Permission denied)'
  - 'Wrong volume permissions'
  - 'copy_reference_file.log*Permission denied'
  - 'GF_PATHS_DATA=*is not writable'
  - 'for saving: Permission denied'
  - 'append-only file*Permission denied'
  - 'errno 13 - Permission denied'
  - '.erlang.cookie*eacces'
  - '.erlang.cookie*Permission denied'
  - 'Please ensure MinIO binary has write permissions'
  - 'Unable to initialize backend: file access denied'
  - 'Attempted to create a lock file on a read-only directory'
  - 'EACCES: permission denied, copyfile'
  - 'unable to open database file'
  - 'attempt to write a readonly database'
  - 'Unable to use the drive*access denied'
  - 'Unable to initialize backend: Unable to write to the backend'
  - 'Operating system error number 13 in a file'
  - 'Permission denied (os error 13)'
  - 'Permission denied @ * - /'
  - 'cannot mkdir: permission denied'
  - 'cannot open: permission denied'
  - 'failed to open stream: permission denied'
  - 'Access to the path ''/*is denied'
  - 'Access to the path /*is denied'
  - 'FileNotFoundException: ../*(Permission denied)'
  - 'IOException: Permission denied'
  - 'EACCES: permission denied, rename'
  - 'EACCES: permission denied, unlink'
  - 'append-only dir*Permission denied'
  - 'cannot_create_db_dir*eacces'
  - 'cannot_create_parent_dirs*eacces'
  - 'stat /*: permission denied'
  - 'rename /*: permission denied'
  - 'remove /*: permission denied'
  - ': /data/*: permission denied'
  - ': /mnt/*: permission denied'
  - ': /var/lib/*: permission denied'
  - ': /bitnami/*: permission denied'
  - 'Os { code: 13, kind: PermissionDenied'
  - 'cannot_create_mnesia_dir*eacces'
  - '/mnesia/*eacces'
  - 'errno = 0xD(13) Permission denied'
  - 'format.json*file access denied'
  - '/.git: Permission denied'
  - 'error running loki*mkdir *: permission denied'
  - 'file "/*": permission denied'
  - 'directory "/*": permission denied'
context:
  - '/bitnami'
  - '/var/lib/'
  - '/mnt/'
  - '/pgdata'
  - '/var/jenkins_home'
  - '/var/loki'
  - '/home/jovyan'
  - '/home/node/'
  - '/var/opt/'
  - '/var/www/'
  - '/workspace'
  - 'pvc'
  - 'GF_PATHS_DATA'
  - 'append-only file'
  - 'InnoDB'
  - 'mysqld'
  - 'minio'
  - 'Unable to initialize backend'
  - '/data/'
  - '/data:'
  - '/data'''
  - '/data"'
  - '/data)'
  - '-data/'
  - '_data/'
  - ' /config/'
  - '''/config'
  - '/storage/'
  - ' /export'
  - '/prometheus/'
  - 'PersistentVolume'
  - 'volumeMounts'
  - 'volume permissions'
  - 'mariadbd'
  - '.erlang.cookie'
  - '/loki/'
  - '‘data/'
  - 'Unable to use the drive'
  - '/srv/jupyterhub'
  - '/nexus-data'
  - 'sonatype-work'
  - '/opt/airflow/'
  - '/vault/file'
  - '/openbao/'
  - '/var/tempo'
  - '/var/solr'
  - '/srv/gitlab'
  - '/home/git/'
  - 'append-only dir'
  - 'sqlservr'
  - '''format.json'''
  - 'error running loki'
  - 'JupyterHub app:'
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
  - ' /proc/'
  - ' /sys/'
  - '/proc/sys/'
  - '/sys/fs/'
  - 'sysctl'
  - 'publickey'
  - 'exec:'
  - 'fork/exec'
  - 'bind:'
  - 'listen tcp'
  - 'socket'
  - '.sock'
  - 'open /dev/'
  - '/etc/'
  - '/run/'
  - '/var/cache/'
  - '/.kube/'
  - 'mkdir ''/*node_modules'
  - 'open ''/*node_modules'
  - 'scandir ''/*node_modules'
  - 'access ''/*node_modules'
  - '-> ''/*node_modules'
  - 'node_modules*permission denied'
  - 'local-path-provisioner'
  - '/.npm'
  - 'root dir /etc'
  - 'root dir /var/spool'
  - 'root dir /root'
  - '''/tmp/'
  - '"/tmp/'
  - '/var/lib/apt/'
  - '/var/lib/dpkg/'
  - '/var/lib/nginx/'
  - '/var/log/nginx/'
  - '/var/lib/docker'
  - '/var/lib/containerd'
  - '''/.cache'
  - '''/.local'
  - ' /.cache'
  - '/.config/'
  - 'permission denied for'
  - 'open /tmp/'
  - 'mkdir /tmp/'
  - '.sh: permission denied'
  - 'bad interpreter'
  - 'path ''/proc/'
  - 'path ''/sys/'
summary:
  en: >-
    The application cannot access its volume, likely because root owns the volume and the container
    runs as another user.
  ja: アプリケーションがボリュームにアクセスできません。ボリュームの所有者が root で、コンテナが別のユーザーで動作している可能性があります。
explanation:
  en: >-
    A new volume usually belongs to root. Setting fsGroup makes it writable for the pod, but has no
    effect on hostPath or in-tree NFS volumes, or if the CSIDriver's fsGroupPolicy excludes the
    volume. Other causes are files left by another user, NFS root squashing, SMB mount options,
    SELinux, or a path outside the volume.
  ja: 新しいボリュームの所有者は通常 root です。fsGroup でグループの書き込みを許可できますが、hostPath、in-tree の NFS、CSIDriver の fsGroupPolicy によっては CSI ボリュームにも効きません。別の UID が残したファイル、NFS の root squash、SMB のマウントオプション、SELinux、パスがボリューム外にあることも原因になります。
confirm:
  command: ls -ldn DIRECTORY
  en: >-
    In a pod that mounts the volume, compare the directory's owner with the application's UID.
    Replace DIRECTORY with the directory in the error, or its parent.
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
  - https://github.com/bitnami/charts/issues/1210
  - https://github.com/helm/charts/issues/5041
  - https://github.com/elastic/helm-charts/issues/137
  - https://github.com/vfarcic/k8s-specs/issues/13
  - https://github.com/prometheus-operator/prometheus-operator/issues/1559
  - https://github.com/prahaladramji/synology-prometheus/issues/1
  - https://github.com/jeremylvln/Shulker/issues/446
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/3478
  - https://github.com/helm/charts/issues/12025
  - https://github.com/minio/minio/issues/10797
  - https://github.com/datastax/pulsar-helm-chart/issues/52
  - https://github.com/helm/charts/issues/17773
  - https://github.com/PowerDNS-Admin/PowerDNS-Admin/issues/1670
  - https://github.com/jupyterhub/zero-to-jupyterhub-k8s/issues/2282
  - https://github.com/marcpope/cortendesk/issues/24
  - https://github.com/minio/operator/issues/2064
  - https://github.com/minio/operator/issues/534
  - https://github.com/minio/minio/issues/18096
  - https://github.com/Sonarr/Sonarr/blob/49df353fa14c453929b79f32144b2c8c86d94b09/src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs
  - https://github.com/Seldaek/monolog/blob/57eb1028342134e701e77c617565d51b6e5a2a53/tests/Monolog/Handler/StreamHandlerTest.php
  - https://github.com/redis/redis/blob/4f8cdc2a1ea53e42955af758aabffee67cb455dd/src/aof.c
  - https://github.com/rabbitmq/rabbitmq-server/blob/5b09e556da53b8473f26843a2493d8460ced8c8e/deps/rabbit/src/rabbit_db.erl
  - https://github.com/rabbitmq/rabbitmq-server/blob/5b09e556da53b8473f26843a2493d8460ced8c8e/deps/rabbit/src/rabbit_file.erl
  - https://github.com/rabbitmq/rabbitmq-server/blob/v3.8.0/src/rabbit_mnesia.erl
  - https://github.com/rabbitmq/cluster-operator/issues/1342
  - https://github.com/bitnami/charts/issues/20671
  - https://github.com/goharbor/harbor-helm/issues/171
  - https://github.com/docker-archive-public/docker.kitematic/issues/4811
  - https://github.com/microsoft/mssql-docker/issues/735
  - https://github.com/minio/operator/issues/876
  - https://github.com/tektoncd/catalog/issues/1154
  - https://github.com/grafana/loki/issues/2018
  - https://github.com/jupyterhub/zero-to-jupyterhub-k8s/issues/2337
  - https://github.com/coreutils/coreutils/blob/aa0c0de3508e9150eb0ea610f696ee353dd9353d/src/chown.c
  - https://github.com/prometheus-operator/prometheus-operator/blob/14e14f790145bbbf23c2f56a3923dcf297d194fc/Documentation/platform/storage.md
  - https://github.com/elastic/elasticsearch/blob/0050493f79adcafe15440ce0b3e8db5d2466feae/docs/reference/setup/install/docker.asciidoc
  - https://github.com/bitnami/containers/blob/000878e8697840a5b56c25e70512ffcc94df3e7c/bitnami/postgresql/README.md
  - https://github.com/grafana/grafana/blob/0d2bb8f792e2eedb66932e853ad1f18ca15b99c6/packaging/docker/README.md
  - https://github.com/jenkinsci/docker/blob/ab3f5e0a80d666b1d554c2b7cad38b5c5ee35f1c/README.md
  - https://github.com/grafana/loki/blob/0230065a10abdce767a9c3b84a9e43cdf61a1b87/cmd/loki/Dockerfile
  - https://github.com/microsoft/mssql-docker/blob/d7e572d6c8b761ec855c9337a08e0d88b0a5002a/linux/preview/examples/mssql-server-linux-non-root/Dockerfile
  - https://github.com/openshift/openshift-docs/blob/0e80a7a2a162a4cf93cb3d108af87c452936d542/modules/images-create-guide-openshift.adoc
examples:
  - >-
    Failed opening the temp RDB file temp-60.rdb (in server root dir /data) for saving: Permission
    denied
  - >-
    initdb: error: could not create directory "/var/lib/postgresql/data/pgdata": Permission denied
  - >-
    mkdir: cannot create directory ‘data/zookeeper’: Permission denied
  - >-
    Error: EACCES: permission denied, copyfile '/usr/src/node-red/node_modules/node-red/settings.js'
    -> '/data/settings.js'
  - >-
    ERROR Unable to use the drive /export/data: file access denied: Invalid arguments specified
  - >-
    attempt to write a readonly database (Connection: sqlite, Database: /data/app.sqlite
  - >-
    System.UnauthorizedAccessException: Access to the path '/config/logs' is denied.
  - >-
    /docker-entrypoint.sh: line 43: /data/myid: Permission denied
  - >-
    file_put_contents(/var/www/html/storage/app.log): Failed to open stream: Permission denied
  - >-
    LOG: could not open configuration file "/var/lib/postgresql/data/postgresql.conf": Permission
    denied
  - >-
    {error,{could_not_write_file,"/var/lib/rabbitmq/mnesia/rabbit@mq/cluster_nodes.config",eacces}}
  - >-
    Unable to read 'format.json' from https://minio-0:9000/export: file access denied
  - >-
    Error running git [init /workspace/output/]: exit status 1 /workspace/output/.git: Permission
    denied
  - >-
    [E 2021-08-01 04:57:49.757 JupyterHub app:2973] sqlalchemy.exc.OperationalError:
    (sqlite3.OperationalError) unable to open database file
near_misses:
  - >-
    Cloning into '/data/repo'... git@github.com: Permission denied (publickey).
  - >-
    failed to create listener for /data: listen tcp :80: bind: permission denied
  - >-
    exec: "/data/start.sh": permission denied
  - >-
    Failed opening the RDB file crontab (in server root dir /var/spool/cron) for saving: Permission
    denied (volume data)
  - >-
    failed to create token at secret/data/app: Code: 403. Errors: permission denied
  - >-
    could not create table in /data/schema.sql: permission denied for schema public
  - >-
    E: Could not open file /var/lib/apt/lists/lock - open (13: Permission denied)
  - >-
    open /tmp/data/cache.db: permission denied
  - >-
    sh: 1: /data/start.sh: Permission denied
  - >-
    Access to the path '/proc/12/maps' is denied (/data/app)
  - >-
    failed to read secret "/v1/kv/data/app": permission denied
causes:
  - id: container-permission-openshift
    clues:
      - 'openshift.io/scc'
      - 'OpenShift'
    summary:
      en: >-
        The application cannot write, likely because OpenShift runs it as an arbitrary UID in group
        0, which cannot write to the directory.
      ja: アプリケーションが書き込めません。OpenShift がコンテナをグループ 0 の任意の UID で実行しており、そのグループに書き込み権限がない可能性があります。
    fix:
      en: >-
        Give the directory to group 0: on the node or NFS server, or in the Dockerfile if it is part
        of the image.
      ja: ディレクトリをグループ 0 の所有にします。ノードか NFS サーバーで実行するか、イメージ内のディレクトリであれば Dockerfile で実行します。
      command: chgrp -R 0 DIRECTORY
    then:
      - en: >-
          Give the group the owner's permissions. Leave runAsUser and fsGroup unset, because
          OpenShift assigns them.
        ja: グループに所有者と同じ権限を与えます。runAsUser と fsGroup は OpenShift が割り当てるため、設定しません。
        command: chmod -R g=u DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        mkdir: cannot create directory '/data/db': Permission denied openshift.io/scc: restricted-v2
  - id: container-permission-nfs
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
        mkdir: cannot create directory '/data/db': Permission denied storageClassName: nfs-client
  - id: container-permission-hostpath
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
        mkdir: cannot create directory '/data/db': Permission denied Type: HostPath (bare host
        directory volume)
  - id: container-permission-bitnami
    clues:
      - '/bitnami'
      - 'image: bitnami'
    summary:
      en: >-
        The application cannot write to its volume, likely because root owns the volume and Bitnami
        images run as user 1001.
      ja: アプリケーションがボリュームに書き込めません。Bitnami のイメージはユーザー 1001 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: With Bitnami's chart, enable the init container that changes the owner.
      ja: Bitnami のチャートでは、所有者を変更する Init コンテナを有効にします。
      yaml: |
        # values.yaml
        volumePermissions:
          enabled: true
    then:
      - en: In your own manifest, set fsGroup instead.
        ja: 独自のマニフェストでは、代わりに fsGroup を設定します。
        alternative: true
        by_hand: [change-pod-template]
        yaml: |
          # Pod template
          spec:
            securityContext:
              fsGroup: 1001
      - en: If neither works, as on many NFS volumes, run this on the server or node.
        ja: 多くの NFS ボリュームのようにどちらも効かない場合は、サーバーかノードで次を実行します。
        alternative: true
        risky: true
        command: chown -R 1001:1001 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        mkdir: cannot create directory '/bitnami/mariadb/data': Permission denied
  - id: container-permission-fsgroup-ignored
    clues:
      - 'fsGroup:'
    summary:
      en: >-
        The application cannot write although fsGroup is set, likely because this type of volume
        ignores fsGroup.
      ja: fsGroup が設定されていますが、アプリケーションが書き込めません。fsGroup が効かない種類のボリュームである可能性があります。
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
        mkdir: cannot create directory '/data/db': Permission denied fsGroup: 1000
  - id: container-permission-grafana
    clues:
      - 'GF_PATHS_DATA'
      - '/var/lib/grafana'
      - 'grafana/grafana'
    summary:
      en: >-
        Grafana cannot write to its volume, likely because root owns the volume and the image runs
        as user 472.
      ja: Grafana がボリュームに書き込めません。イメージはユーザー 472 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: Give the volume to the container's group.
      ja: ボリュームをコンテナのグループの所有にします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 472
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 472 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        GF_PATHS_DATA='/var/lib/grafana' is not writable.
  - id: container-permission-prometheus
    clues:
      - 'queries.active'
      - 'prom/prometheus'
      - 'prometheus/prometheus'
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
        level=error component=activeQueryTracker msg="Error opening query log file"
        file=/prometheus/queries.active err="open /prometheus/queries.active: permission denied"
  - id: container-permission-jenkins
    clues:
      - '/var/jenkins_home'
      - 'jenkins/jenkins'
    summary:
      en: >-
        Jenkins cannot write to its volume, likely because root owns the volume and the image runs
        as user 1000.
      ja: Jenkins がボリュームに書き込めません。イメージはユーザー 1000 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: Give the volume to the container's group.
      ja: ボリュームをコンテナのグループの所有にします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 1000
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 1000 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        Can not write to /var/jenkins_home/copy_reference_file.log. Wrong volume permissions?
  - id: container-permission-elasticsearch
    clues:
      - '/usr/share/elasticsearch'
      - 'elasticsearch/elasticsearch'
    summary:
      en: >-
        Elasticsearch cannot write to its volume, likely because root owns the volume and the image
        runs as user 1000.
      ja: Elasticsearch がボリュームに書き込めません。イメージはユーザー 1000 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: Give the volume to the container's group.
      ja: ボリュームをコンテナのグループの所有にします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 1000
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 1000 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        Caused by: java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/nodes
  - id: container-permission-loki
    clues:
      - 'error running loki'
      - '/var/loki'
      - 'grafana/loki'
    summary:
      en: >-
        Loki cannot write to its volume, likely because root owns the volume and the image runs as
        user 10001.
      ja: Loki がボリュームに書き込めません。イメージはユーザー 10001 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: Give the volume to the container's group.
      ja: ボリュームをコンテナのグループの所有にします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 10001
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 10001 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        msg="error running loki" err="mkdir wal: permission denied"
  - id: container-permission-sql-server
    clues:
      - 'sqlservr'
      - '/var/opt/mssql'
    summary:
      en: >-
        SQL Server cannot write to its volume, likely because root owns the volume and the image
        runs as user 10001.
      ja: SQL Server がボリュームに書き込めません。イメージはユーザー 10001 で動作しますが、ボリュームの所有者が root である可能性があります。
    fix:
      en: Give the volume to the container's group.
      ja: ボリュームをコンテナのグループの所有にします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          securityContext:
            fsGroup: 10001
    then:
      - en: >-
          hostPath and most NFS volumes ignore fsGroup. For those, run this on the node or NFS
          server.
        ja: hostPath と多くの NFS ボリュームでは fsGroup が効きません。その場合は、ノードか NFS サーバーで次を実行します。
        risky: true
        command: chown -R 10001 VOLUME_DIRECTORY
    risk:
      en: >-
        Change the owner only of a directory that this application alone uses, never of a system
        directory.
      ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
    examples:
      - >-
        /opt/mssql/bin/sqlservr: Error: The system directory [/.system] could not be created.
        [Status: 0xC0000022 Access Denied errno = 0xD(13) Permission denied]
