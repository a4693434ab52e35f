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
    The application cannot access its volume, likely because the container runs as a non-root user
    that does not own the volume.
  ja: アプリケーションがボリュームにアクセスできません。コンテナが、所有者ではない非 root ユーザーで動作している可能性があります。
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
  en: >-
    Set the pod's securityContext.fsGroup to the group ID that the application runs as. If the
    volume ignores fsGroup, as hostPath and many NFS volumes do, change the directory's owner to the
    application's UID. You can do that on the node or file server, or in an init container that runs
    as root, which some Helm charts add if you set volumePermissions.enabled=true.
  ja: Pod の securityContext.fsGroup に、アプリケーションのグループ ID を設定する。hostPath や NFS など fsGroup が効かないボリュームでは、ディレクトリの所有者をアプリケーションの UID に変更します。変更はノードやファイルサーバー上、または root の Init コンテナで行います。一部の Helm チャートでは、volumePermissions.enabled=true でこの Init コンテナが追加されます。
risk:
  en: >-
    Changing the securityContext restarts the pod. Changing ownership is slow on large volumes and
    can lock out other workloads. Never change the ownership of a node's system directory.
  ja: securityContext を変更すると Pod が再起動します。所有者の変更は大きなボリュームでは時間がかかり、ほかのワークロードがアクセスできなくなることがあります。ノードのシステムディレクトリの所有者は変更しないでください。
implies: change-pod-template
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
examples:
  - >-
    mkdir: cannot create directory '/bitnami/mariadb/data': Permission denied
  - >-
    level=error component=activeQueryTracker msg="Error opening query log file"
    file=/prometheus/queries.active err="open /prometheus/queries.active: permission denied"
  - >-
    GF_PATHS_DATA='/var/lib/grafana' is not writable.
  - >-
    Can not write to /var/jenkins_home/copy_reference_file.log. Wrong volume permissions?
  - >-
    Caused by: java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/nodes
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
    /opt/mssql/bin/sqlservr: Error: The system directory [/.system] could not be created. [Status:
    0xC0000022 Access Denied errno = 0xD(13) Permission denied]
  - >-
    Unable to read 'format.json' from https://minio-0:9000/export: file access denied
  - >-
    Error running git [init /workspace/output/]: exit status 1 /workspace/output/.git: Permission
    denied
  - >-
    msg="error running loki" err="mkdir wal: permission denied"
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
