title: 'PASSWORDS ERROR: You must provide your current passwords when upgrading the release'
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'probe failed: mysqladmin: connect to server*Access denied for user'
  - 'PASSWORDS ERROR: You must provide your current passwords'
summary:
  en: >-
    The Helm release does not have the database's password, likely because the PVC keeps the
    password from the first installation.
  ja: リリースにデータベースの正しいパスワードがありません。初回インストール時のパスワードが PVC に残っている可能性があります。
explanation:
  en: >-
    Database images set passwords only when the volume is empty. A StatefulSet's PVCs survive helm
    uninstall, so a newly generated password does not match. Bitnami charts refuse an upgrade
    without the current password for this reason. On slow storage, a liveness probe can also kill
    the container during its first startup, before the password is set.
  ja: データベースのイメージは、ボリュームが空のときだけパスワードを設定します。StatefulSet の PVC は helm uninstall 後も残るため、新しく生成されたパスワードとは一致しません。このため Bitnami のチャートは、現在のパスワードを指定しないアップグレードを拒否します。遅いストレージでは、パスワードの設定前に Liveness Probe が初回起動を止めることもあります。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check whether the database's PVC is older than the last installation or password change.
  ja: データベースの PVC が、直近のインストールやパスワード変更より古いかを確認します。
fix:
  en: >-
    Pass the original password to the chart, preferably in an existing Secret. If the password is
    lost, reset it with the database's own recovery procedure. If the container was killed during
    its first startup, also give the startup probe more time.
  ja: 元のパスワードを、できれば既存の Secret でチャートに渡します。紛失した場合は、データベース自体の復旧手順で再設定します。初回起動が止められていた場合は、Startup Probe の猶予も延ばします。
risk:
  en: >-
    Do not delete the PVC to get a new password, because that destroys the database. Resetting the
    password affects every client.
  ja: データベースが失われるため、パスワードを設定し直す目的で PVC を削除しないでください。パスワードの再設定は、すべてのクライアントに影響します。
sources:
  - https://github.com/bitnami/charts/issues/5817
  - https://github.com/bitnami/charts/issues/2411
  - https://github.com/bitnami/bitnami-docker-mariadb/issues/148
  - https://github.com/jedrw/kproximate/issues/12
  - https://github.com/helm/charts/issues/9942
  - https://github.com/bitpoke/mysql-operator/issues/184
examples:
  - >-
    Readiness probe failed: mysqladmin: connect to server at 'localhost' failed error: 'Access
    denied for user 'root'@'localhost' (using password: YES)'
  - >-
    PASSWORDS ERROR: You must provide your current passwords when upgrading the release.
near_misses:
  - >-
    Access denied for user 'app'@'10.0.0.1' (using password: YES)
