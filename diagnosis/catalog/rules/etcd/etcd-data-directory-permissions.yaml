title: 'cannot access data directory: open …: permission denied'
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'cannot access data directory*permission denied'
  - 'cannot access member directory*permission denied'
  - 'cannot access data directory: directory*permission'
  - '/member/snap*permission denied'
  - '/member/wal*permission denied'
  - 'error listing data dir'
  - 'failed to list data directory*permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: etcd cannot use its data directory, likely because of the directory's owner or mode.
  ja: etcd がデータディレクトリを使えません。ディレクトリの所有者かモードが原因の可能性があります。
explanation:
  en: >-
    etcd must be able to write to its data directory. A new volume, or a snapshot restored as root,
    belongs to root, while etcd often runs as another user. A few releases also refuse to start
    unless the mode is 0700; later ones only warn.
  ja: etcd はデータディレクトリに書き込める必要があります。新しいボリュームや root で復元したスナップショットの所有者は root ですが、etcd は別のユーザーで動くことがよくあります。一部のリリースはモードが 0700 でないと起動しませんが、それ以降は警告だけです。
confirm:
  command: ls -lan DATA_DIRECTORY
  en: >-
    On the host or volume, compare the directory's owner with the user that etcd runs as. Replace
    DATA_DIRECTORY with the path in the error.
  ja: ホストかボリューム上で、エラーのパスを指定して実行し、所有者を etcd の実行ユーザーと比べます。
fix:
  en: Give the data directory to the user that etcd runs as, and set its mode to 0700.
  ja: データディレクトリの所有者を etcd の実行ユーザーに変更し、モードを 0700 にします。
  command: chown -R ETCD_USER DATA_DIRECTORY
risk:
  en: Do not make the directory world-readable. It can contain all of the cluster's Secrets.
  ja: ディレクトリを誰でも読める状態にしないでください。クラスターのすべての Secret が含まれていることがあります。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/bootstrap.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/pkg/fileutil/fileutil.go
examples:
  - >-
    etcdmain: cannot access data directory: open /var/lib/etcd/.touch: permission denied
near_misses:
  - >-
    check file permission: directory "/var/lib/etcd" exist, but the permission is "drwxr-xr-x". The
    recommended permission is "-rwx------" to prevent possible unprivileged access to the data
causes:
  - id: etcd-bitnami-data-directory-permissions
    clues:
      - 'bitnami'
    fix:
      en: Let the chart's init container set the volume's owner.
      ja: チャートの init コンテナでボリュームの所有者を設定します。
      yaml: |
        # values.yaml
        volumePermissions:
          enabled: true
    examples:
      - >-
        etcdmain: cannot access data directory: open /bitnami/etcd/data/.touch: permission denied
