title: 'chown: changing ownership of …: Operation not permitted'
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
  - 'could not change permissions of "*Operation not permitted'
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
    Run the pod as the directory's owner (see ls -ldn), and disable any init container that runs
    chown.
  ja: ディレクトリの所有者(ls -ldn で確認できます)で Pod を実行します。chown を実行する Init コンテナは無効にします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      securityContext:
        runAsUser: UID
        runAsGroup: GID
then:
  - en: >-
      If the owner is root, first give the directory to the application's user, on the file server
      or node.
    ja: 所有者が root の場合は、先にファイルサーバーかノードで、所有者をアプリケーションのユーザーに変更します。
    risky: true
    command: chown -R UID:GID VOLUME_DIRECTORY
risk:
  en: >-
    Change the owner only of a directory that this application alone uses, never of a system
    directory.
  ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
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
  - https://github.com/coreutils/coreutils/blob/aa0c0de3508e9150eb0ea610f696ee353dd9353d/src/chown.c
examples:
  - >-
    chown: changing ownership of '/var/lib/mysql/ibdata1': Operation not permitted
  - >-
    chown: /db/lost+found: Operation not permitted
  - >-
    Error executing 'postInstallation': EPERM: operation not permitted, chown '/bitnami/joomla'
  - >-
    chmod: /var/lib/rabbitmq/.erlang.cookie: Operation not permitted
  - >-
    rsync: [generator] chown "/var/www/html/." failed: Operation not permitted (1)
near_misses:
  - >-
    chown: changing ownership of '/dev/stdout': Operation not permitted
  - >-
    chmod: changing permissions of '/var/run/postgresql': Operation not permitted
  - >-
    chmod: changing permissions of '/etc/passwd': Operation not permitted
causes:
  - id: container-chown-smb
    clues:
      - 'smb.csi.k8s.io'
      - 'type cifs'
      # initdb and Git have just created these files, so the filesystem must impose another owner.
      - 'could not change permissions of "'
      - 'config.lock failed: Operation not permitted'
    summary:
      en: >-
        Changing the owner or mode failed, likely because an SMB share takes both from its mount
        options.
      ja: 所有者やモードを変更できません。SMB 共有では、どちらもマウントオプションで固定されている可能性があります。
    fix:
      en: >-
        Add the application's user and group IDs to the PV's mountOptions. Then stop all pods that
        use the volume, and start them again. For a database, use block storage instead.
      ja: PV の mountOptions にアプリケーションのユーザー ID とグループ ID を追加します。その後、ボリュームを使うすべての Pod を停止してから起動し直します。データベースには、代わりにブロックストレージを使います。
      by_hand: [stop-workload, start-workload]
      yaml: |
        # PersistentVolume
        spec:
          mountOptions:
            - uid=UID
            - gid=GID
    examples:
      - >-
        chown: changing ownership of '/var/lib/mysql/': Operation not permitted provisioner:
        smb.csi.k8s.io
      - >-
        initdb: error: could not change permissions of "/data/pg/postgresql.conf": Operation not
        permitted
      - >-
        error: chmod on /data/repo/.git/config.lock failed: Operation not permitted
  - id: container-chown-postgres
    title: 'could not change permissions of directory "…": Operation not permitted'
    clues:
      - 'could not change permissions of directory'
    summary:
      en: >-
        PostgreSQL cannot set the mode of its data directory, likely because that is the volume's
        root, which another user owns.
      ja: PostgreSQL がデータディレクトリのモードを設定できません。そこがボリュームのルートで、所有者が別のユーザーである可能性があります。
    fix:
      en: >-
        Set PGDATA to a subdirectory of the volume's mountPath, so that PostgreSQL creates and owns
        it. The pod needs write access, for example through fsGroup. On an SMB share, use block
        storage instead.
      ja: PostgreSQL 自身が作成して所有するよう、PGDATA をボリュームの mountPath のサブディレクトリに設定します。fsGroup などによる書き込み権限が必要です。SMB 共有の場合は、代わりにブロックストレージを使います。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              env:
                - name: PGDATA
                  value: /var/lib/postgresql/data/pgdata
    risk:
      en: >-
        The new subdirectory starts empty. If the volume already holds data, back it up and move it
        there first.
      ja: 新しいサブディレクトリは空です。ボリュームにすでにデータがある場合は、先にバックアップしてからそこへ移してください。
    examples:
      - >-
        initdb: error: could not change permissions of directory "/var/lib/postgresql/data":
        Operation not permitted
  - id: container-chown-grafana
    clues:
      - 'chown: /var/lib/grafana'
      - 'init-chown-data'
    summary:
      en: >-
        Grafana's init container fails, likely because it lacks the privileges to run chown on the
        existing data.
      ja: Grafana の Init コンテナが失敗しています。既存のデータに chown を実行する権限がない可能性があります。
    fix:
      en: >-
        Disable the init container. In kube-prometheus-stack, put this under grafana. If Grafana
        then cannot write, give the directory to user 472 on the node or file server.
      ja: Init コンテナを無効にします。kube-prometheus-stack では grafana の下に記述します。その後 Grafana が書き込めない場合は、ノードかファイルサーバーで所有者をユーザー 472 に変更します。
      by_hand: [change-pod-template]
      yaml: |
        # values.yaml
        initChownData:
          enabled: false
    examples:
      - >-
        chown: /var/lib/grafana/csv: Permission denied
