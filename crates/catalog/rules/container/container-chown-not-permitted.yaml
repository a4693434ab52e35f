operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'chown: *Operation not permitted'
  - 'chown: *Permission denied'
  - 'changing ownership of*Operation not permitted'
  - 'changing ownership of*Permission denied'
  - 'operation not permitted, chown'
  - 'chown /*operation not permitted'
  - 'chmod: *Operation not permitted'
  - 'could not change permissions of directory'
  - 'operation not permitted, chmod'
  - 'chmod /*operation not permitted'
  - 'rsync: *chown "*Operation not permitted'
  - 'rsync: *chgrp "*Operation not permitted'
  - 'failed to set permissions on*Operation not permitted'
  - 'failed to set times on*Operation not permitted'
  - 'Cannot change ownership to uid*Operation not permitted'
  - 'Cannot change mode to*Operation not permitted'
  - 'failed to preserve ownership for*Operation not permitted'
  - 'preserving permissions for*Operation not permitted'
  - 'preserving times for*Operation not permitted'
  - 'chmod on /*failed: Operation not permitted'
  - '[Errno 1] Operation not permitted: ''/opt/airflow/'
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
  - 'applyFSGroup'
  - '/run/'
  - '/dev/'
  - 'Read-only file system'
  - '''/etc/'
  - '''/tmp'
  - 'chown: /etc/'
  - 'chown: /tmp'
  - 'chmod: /etc/'
  - 'chmod: /tmp'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    Changing file ownership or permissions failed, likely because the container's user does not own
    the volume or the file server forbids it.
  ja: ファイルの所有者や権限の変更に失敗しました。コンテナのユーザーがボリュームの所有者でないか、ファイルサーバーが変更を禁じている可能性があります。
explanation:
  en: >-
    Only root can change a file's owner, and only root or the owner can change its permissions.
    Setting fsGroup does not change the owner. Even root can be refused if the container drops
    capabilities, or if the volume is an NFS export with root squashing, an EFS access point or an
    SMB share. Some containers log this error and continue to run.
  ja: ファイルの所有者を変更できるのは root だけで、権限を変更できるのは root か所有者だけです。fsGroup は所有者を変更しません。コンテナがケーパビリティを削除している場合や、ボリュームが root squash の NFS、EFS アクセスポイント、SMB 共有の場合は、root でも拒否されることがあります。このエラーを出力して処理を続けるコンテナもあります。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o jsonpath='{..securityContext}'
  en: >-
    Check the failing container's runAsUser and capabilities.drop. If it runs as root and keeps the
    CHOWN, FOWNER and DAC_OVERRIDE capabilities, the storage is refusing the change.
  ja: 失敗したコンテナの runAsUser と capabilities.drop を確認します。root で CHOWN、FOWNER、DAC_OVERRIDE もあるなら、拒否しているのはストレージです。
fix:
  en: >-
    Set runAsUser to the directory's owner (unless that is root), or change the owner on the storage
    server. On SMB, use the uid, gid, dir_mode and file_mode mount options. Then disable any init
    container that runs chown. If the error persists, have the application create its own
    subdirectory for its data or, as a last resort on NFS, export the share with no_root_squash.
  ja: runAsUser をディレクトリの所有者(root を除く)に合わせるか、ストレージサーバー側で所有者を変更する。SMB では、マウントオプションの uid、gid、dir_mode、file_mode を使います。次に、chown を行う Init コンテナを無効にします。解消しない場合は、アプリケーション自身が作成するサブディレクトリにデータを置くか、NFS では最後の手段として no_root_squash でエクスポートします。
risk:
  en: >-
    If you point an application at a subdirectory, it starts empty unless you first move its files
    there. If you export an NFS share with no_root_squash, root on every permitted client gets full
    access to the share.
  ja: データの場所をサブディレクトリに変える場合、先にファイルを移さないと空の状態で起動します。NFS で no_root_squash を指定すると、許可されたすべてのクライアントの root がエクスポート全体を操作できます。
sources:
  - https://github.com/docker-library/postgres/issues/361
  - https://github.com/kubernetes-retired/nfs-provisioner/issues/39
  - https://github.com/nats-nui/k8s/issues/6
  - https://github.com/bitnami/bitnami-docker-joomla/issues/67
  - https://github.com/docker-library/postgres/issues/1065
  - https://github.com/docker-library/postgres/issues/116
  - https://github.com/bitnami/bitnami-docker-postgresql/issues/285
  - https://github.com/helm/charts/issues/22551
  - https://github.com/RsyncProject/rsync/blob/7c20b077c980036a19587701cec320cc88e42a4a/rsync.c
  - https://github.com/git/git/blob/1a3e64c6c4a623626ff0687008732a8e007e2a1c/config.c
  - https://github.com/grafana/helm-charts/issues/3699
examples:
  - >-
    chown: changing ownership of '/var/lib/mysql/ibdata1': Operation not permitted
  - >-
    chown: /db/lost+found: Operation not permitted
  - >-
    Error executing 'postInstallation': EPERM: operation not permitted, chown '/bitnami/joomla'
  - >-
    initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Operation
    not permitted
  - >-
    chmod: /var/lib/rabbitmq/.erlang.cookie: Operation not permitted
  - >-
    rsync: [generator] chown "/var/www/html/." failed: Operation not permitted (1)
  - >-
    chown: /var/lib/grafana/csv: Permission denied
near_misses:
  - >-
    chown: changing ownership of '/dev/stdout': Operation not permitted
  - >-
    chmod: changing permissions of '/var/run/postgresql': Operation not permitted
  - >-
    chmod: changing permissions of '/etc/passwd': Operation not permitted
