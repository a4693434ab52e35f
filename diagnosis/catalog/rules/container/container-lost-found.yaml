title: 'initdb: error: directory "…" exists but is not empty'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'It contains a lost+found directory'
  - 'lost+found*is not in the form of topic-partition'
  - '/lost+found*permission denied'
  - 'AccessDeniedException: /*/lost+found'
  - 'initdb: *exists but is not empty'
  - '--initialize specified but the data directory has files in it'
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
  - 'chown'
  - 'du: '
  - 'find: '
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    PostgreSQL refuses to initialize its data directory, likely because it is the volume's root and
    contains lost+found.
  ja: PostgreSQL がデータディレクトリを初期化できません。そこがボリュームのルートで、lost+found がある可能性があります。
explanation:
  en: >-
    A new ext4 volume contains a lost+found directory that belongs to root. Applications such as
    databases expect their data directory to be empty at first, or to hold only their own files.
    Files from a failed initialization or an existing database can also block initialization.
  ja: 新しい ext4 ボリュームには、root が所有する lost+found ディレクトリがあります。データベースなどのアプリケーションは、データディレクトリが最初は空であるか、自身のファイルだけを含むことを前提とします。失敗した初期化の残りや既存のデータベースも、初期化を妨げます。
confirm:
  command: ls -la DATA_DIRECTORY
  en: >-
    In a pod that mounts the volume, check what the data directory contains. Anything besides
    lost+found may be a database. Use the application's data directory (DATA_DIRECTORY).
  ja: ボリュームをマウントした Pod で、アプリケーションのデータディレクトリを指定して実行します。lost+found 以外のものはデータベースかもしれません。
fix:
  en: Set PGDATA to a subdirectory of the volume's mountPath.
  ja: PGDATA を、ボリュームの mountPath のサブディレクトリに設定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          env:
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
values:
  DATA_DIRECTORY: 'directory "*" exists but is not empty'
risk:
  en: >-
    The new subdirectory starts empty. If the volume already holds data, back it up and move it
    there first.
  ja: 新しいサブディレクトリは空です。ボリュームにすでにデータがある場合は、先にバックアップしてからそこへ移してください。
sources:
  - https://github.com/reactive-tech/kubegres/issues/11
  - https://github.com/ches/docker-kafka/issues/28
  - https://github.com/docker-library/mysql/issues/186
  - https://github.com/helm/charts/issues/3413
  - https://github.com/docker-library/postgres/issues/792
examples:
  - >-
    initdb: error: directory "/var/lib/postgresql/data" exists but is not empty It contains a
    lost+found directory, perhaps due to it being a mount point.
  - >-
    initdb: error: directory "/var/lib/postgresql/data" exists but is not empty
near_misses:
  - >-
    drwx------ 2 root root 16384 Mar 7 15:54 lost+found
  - >-
    fatal: destination path '/data/repo' already exists and is not an empty directory.
  - >-
    du: cannot read directory '/data/lost+found': Permission denied
causes:
  - id: container-lost-found-mysql
    title: --initialize specified but the data directory has files in it
    clues:
      - '--initialize specified but'
    summary:
      en: >-
        MySQL refuses to initialize its data directory, likely because it is the volume's root and
        contains lost+found.
      ja: MySQL がデータディレクトリを初期化できません。そこがボリュームのルートで、lost+found がある可能性があります。
    fix:
      en: Add a subPath to the existing volumeMount, so that lost+found is not visible.
      ja: lost+found が見えなくなるよう、既存の volumeMount に subPath を追加します。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: /var/lib/mysql
                  subPath: data
    risk:
      en: >-
        The new subdirectory starts empty. If the volume already holds data, back it up and move it
        there first.
      ja: 新しいサブディレクトリは空です。ボリュームにすでにデータがある場合は、先にバックアップしてからそこへ移してください。
    examples:
      - >-
        [ERROR] --initialize specified but the data directory has files in it. Aborting.
  - id: container-lost-found-kafka
    title: '''lost+found'' is not in the form of topic-partition'
    clues:
      - 'is not in the form of topic-partition'
    summary:
      en: Kafka takes lost+found for a topic, likely because log.dirs is the volume's root.
      ja: Kafka が lost+found をトピックとして扱っています。log.dirs がボリュームのルートである可能性があります。
    fix:
      en: >-
        Set log.dirs to a subdirectory of the volume's mountPath. In Bitnami's image, the variable
        is KAFKA_CFG_LOG_DIRS.
      ja: log.dirs を、ボリュームの mountPath のサブディレクトリに設定します。Bitnami のイメージでは、変数名は KAFKA_CFG_LOG_DIRS です。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              env:
                - name: KAFKA_LOG_DIRS
                  value: MOUNT_PATH/kafka
    risk:
      en: >-
        The new subdirectory starts empty. If the volume already holds data, back it up and move it
        there first.
      ja: 新しいサブディレクトリは空です。ボリュームにすでにデータがある場合は、先にバックアップしてからそこへ移してください。
    examples:
      - >-
        kafka.common.KafkaException: Found directory /data/lost+found, 'lost+found' is not in the
        form of topic-partition
  - id: container-lost-found-unreadable
    clues:
      - '/lost+found*permission denied'
      - 'AccessDeniedException: /*/lost+found'
    summary:
      en: >-
        The application fails on lost+found, which only root can read, likely because its data
        directory is the volume's root.
      ja: root しか読めない lost+found でアプリケーションが失敗しています。データディレクトリがボリュームのルートである可能性があります。
    fix:
      en: Add a subPath to the existing volumeMount, so that lost+found is not visible.
      ja: lost+found が見えなくなるよう、既存の volumeMount に subPath を追加します。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: MOUNT_PATH
                  subPath: data
    risk:
      en: >-
        The new subdirectory starts empty. If the volume already holds data, back it up and move it
        there first.
      ja: 新しいサブディレクトリは空です。ボリュームにすでにデータがある場合は、先にバックアップしてからそこへ移してください。
    examples:
      - >-
        open /data/lost+found: permission denied
