title: detected dubious ownership in repository
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'detected dubious ownership in repository'
context:
  - '/data/'
  - '/mnt/'
  - '''/git'
  - '/bitnami'
  - '/var/jenkins_home'
  - '/home/jenkins/'
  - '/home/jovyan'
  - '/workspace'
  - '/opt/airflow/'
  - 'git-sync'
  - 'PersistentVolume'
  - 'volumeMounts'
summary:
  en: >-
    Git refuses the repository, likely because the container's user does not own its directory on
    the volume.
  ja: Git がリポジトリの使用を拒否しました。ボリューム上のディレクトリの所有者が、コンテナの UID と異なる可能性があります。
explanation:
  en: >-
    Git requires the current user to own the repository. Write access is not enough, and fsGroup
    changes only the group. The owner differs if the repository is the volume's root, another
    container cloned it, or an SMB mount or EFS access point enforces an owner.
  ja: Git は、実行ユーザーがリポジトリの所有者であることを求めます。書き込み権限だけでは足りず、fsGroup はグループしか変更しません。リポジトリがボリュームのルートにある場合、別のコンテナがクローンした場合、SMB のマウントや EFS のアクセスポイントが所有者を固定する場合に、所有者が異なります。
confirm:
  command: ls -ldn DIRECTORY
  en: >-
    In the container, compare the directory's owner with the output of id. Use the directory in the
    error (DIRECTORY).
  ja: コンテナ内で、エラーのディレクトリを指定して実行します。所有者を id の出力と比べます。
fix:
  en: >-
    Mark the directory in the error as safe, or use the same runAsUser in every container that uses
    the repository.
  ja: エラーにあるディレクトリを安全なディレクトリとして登録します。または、リポジトリを使うすべてのコンテナで runAsUser をそろえます。
  command: git config --global --add safe.directory DIRECTORY
values:
  DIRECTORY: "dubious ownership in repository at '*'"
risk:
  en: Anyone who can write to a safe directory can run code through its hooks.
  ja: 安全と登録したディレクトリに書き込める人は、フックを通じてコードを実行できます。
sources:
  - https://github.com/git/git/blob/1a3e64c6c4a623626ff0687008732a8e007e2a1c/setup.c
  - https://github.com/git/git/blob/1a3e64c6c4a623626ff0687008732a8e007e2a1c/Documentation/config/safe.adoc
examples:
  - >-
    fatal: detected dubious ownership in repository at '/workspace/source'
near_misses:
  - >-
    fatal: detected dubious ownership in repository at '/home/me/project'
