title: server version is lower than determined cluster version
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'server version is lower than determined cluster version'
summary:
  en: >-
    etcd does not start because its version is older than the cluster version recorded in its data.
  ja: etcd のバージョンがデータに記録されたクラスターのバージョンより古いため、起動しません。
explanation:
  en: >-
    Once all members run a new minor version, the cluster version rises and older binaries refuse
    the data. Typical causes are a rolled-back upgrade and a data directory kept from a newer
    installation.
  ja: すべてのメンバーが新しいマイナーバージョンになるとクラスターのバージョンが上がり、古いバイナリはそのデータを拒否します。アップグレードのロールバックや、より新しいインストールから残ったデータディレクトリがよくある原因です。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    If another member is running, compare its VERSION with the version of the failing member's
    image. Run the command on the running member, with etcd's client certificates.
  ja: ほかのメンバーが動作していれば、etcd のクライアント証明書を指定してそのメンバーで実行し、その VERSION を失敗しているメンバーのイメージと比べます。
fix:
  en: >-
    Run the newer etcd version again. To return to the older version, follow etcd's downgrade
    procedure, or stop all members and API servers and restore the same snapshot from before the
    upgrade on each, with --bump-revision and --mark-compacted if available.
  ja: 新しいバージョンの etcd に戻します。古いバージョンにするには、etcd のダウングレード手順に従うか、全メンバーと API サーバーを停止し、アップグレード前の同じスナップショットを各メンバーに復元します。使える場合は --bump-revision と --mark-compacted を付けます。
risk:
  en: >-
    Restoring a snapshot loses every change made after it was taken. Back up the data directory
    first.
  ja: 復元するとスナップショット以降の変更はすべて失われます。先にデータディレクトリをバックアップしてください。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/version/downgrade.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
examples:
  - >-
    {"level":"panic","msg":"invalid downgrade; server version is lower than determined cluster
    version"}
near_misses:
  - >-
    etcdserver: invalid downgrade target version
