title: 'FATAL: data directory "…" has wrong ownership'
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'data directory*has wrong ownership'
  - 'The server must be started by the user that owns the data directory'
summary:
  en: >-
    PostgreSQL does not start because the data directory on the volume belongs to a different user
    than the server process.
  ja: ボリューム上のデータディレクトリの所有者がサーバープロセスのユーザーと異なるため、PostgreSQL が起動しません。
explanation:
  en: >-
    PostgreSQL requires its own UID to own the directory, so fsGroup is not enough. NFS exports that
    squash users, EFS access points and SMB shares such as Azure Files impose another owner. A
    change of image or runAsUser has the same effect.
  ja: PostgreSQL はディレクトリの所有者が自身の UID であることを要求するため、fsGroup では足りません。ユーザーを squash する NFS、EFS アクセスポイント、Azure Files などの SMB 共有では、所有者が別のユーザーに固定されます。イメージや runAsUser の変更でも起こります。
confirm:
  command: ls -ldn DATA_DIRECTORY
  en: >-
    In a pod that mounts the volume, compare the directory's owner with the UID that PostgreSQL runs
    as. Replace DATA_DIRECTORY with the path in the error.
  ja: ボリュームをマウントした Pod で、エラーのパスを指定して実行します。所有者が PostgreSQL の UID と異なっています。
fix:
  en: >-
    On the node or NFS server, give the directory to PostgreSQL's UID: 999 in the official image, 70
    on Alpine, 1001 for Bitnami.
  ja: ノードか NFS サーバーで、ディレクトリの所有者を PostgreSQL の UID(公式イメージは 999、Alpine 版は 70、Bitnami は 1001)に変更します。
  command: chown -R UID DATA_DIRECTORY
then:
  - en: >-
      If the storage forces a non-root owner (all_squash, an EFS access point), run as that UID
      instead.
    ja: ストレージが root 以外の所有者を強制する場合(all_squash、EFS アクセスポイント)は、代わりにその UID で実行します。
    alternative: true
    by_hand: [change-pod-template]
    yaml: |
      # Pod template
      spec:
        securityContext:
          runAsUser: UID
risk:
  en: >-
    Change the owner only of a directory that this application alone uses, never of a system
    directory.
  ja: 所有者を変更するのは、このアプリケーション専用のディレクトリだけにしてください。システムディレクトリは変更しないでください。
sources:
  - https://github.com/bitnami/charts/issues/33703
  - https://github.com/bitnami/charts/issues/17080
  - https://github.com/docker-library/postgres/issues/361
  - https://github.com/docker-library/postgres/blob/6edb0a8c4def40c371514b34aef9037ec82d9110/docker-entrypoint.sh
  - https://github.com/bitnami/containers/blob/000878e8697840a5b56c25e70512ffcc94df3e7c/bitnami/postgresql/README.md
examples:
  - >-
    FATAL: data directory "/bitnami/postgresql/data" has wrong ownership
near_misses:
  - >-
    The files belonging to this database system will be owned by user "postgres". This user must
    also own the server process.
