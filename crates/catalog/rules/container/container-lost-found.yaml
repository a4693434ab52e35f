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
    The application rejects its data directory, likely because it is the root of an ext4 volume and
    contains lost+found.
  ja: アプリケーションがデータディレクトリを拒否しました。ext4 ボリュームのルートを使っており、lost+found がある可能性があります。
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
    lost+found may be a database. Replace DATA_DIRECTORY with the application's data directory.
  ja: ボリュームをマウントした Pod で、アプリケーションのデータディレクトリを指定して実行します。lost+found 以外のものはデータベースかもしれません。
fix:
  en: >-
    Add a subPath, such as subPath: data, to the container's volumeMount so that the application
    uses a subdirectory of the volume. Alternatively, set the application's own data directory
    option (for example, PGDATA or log.dirs) to a subdirectory of the mount path.
  ja: >-
    コンテナの volumeMount に subPath: data などを追加し、アプリケーションがボリュームのサブディレクトリを使うようにする。または、アプリケーションのデータディレクトリの設定(PGDATA や log.dirs など)に、マウントパスのサブディレクトリを指定します。
risk:
  en: >-
    The fix below switches the application to a new, empty subdirectory. If the volume already holds
    data, first stop the application and move the data there. Do not delete existing files without a
    backup.
  ja: ボリュームにデータがある場合は、先にアプリケーションを停止してデータをサブディレクトリに移してください。移さないと空の状態で起動します。バックアップなしでディレクトリを空にしないでください。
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
    kafka.common.KafkaException: Found directory /data/lost+found, 'lost+found' is not in the form
    of topic-partition
  - >-
    [ERROR] --initialize specified but the data directory has files in it. Aborting.
  - >-
    initdb: error: directory "/var/lib/postgresql/data" exists but is not empty
near_misses:
  - >-
    drwx------ 2 root root 16384 Mar 7 15:54 lost+found
  - >-
    fatal: destination path '/data/repo' already exists and is not an empty directory.
  - >-
    du: cannot read directory '/data/lost+found': Permission denied
