title: It may not be safe to bootstrap the cluster from this node
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'It may not be safe to bootstrap the cluster from this node'
  - 'It is not safe to bootstrap f*m this node'
summary:
  en: Galera refuses to start a new cluster because this pod's volume may not hold the latest data.
  ja: この Pod のボリュームに最新のデータがあるとは限らないため、Galera が新しいクラスターの起動を拒否しています。
explanation:
  en: >-
    After all members stop, only the last one to leave has safe_to_bootstrap set to 1 in
    grastate.dat. After a crash, no member has that value. The error also occurs if a bootstrap
    option was left on while the other members are running.
  ja: すべてのメンバーが停止すると、最後に離脱したメンバーの grastate.dat だけで safe_to_bootstrap が 1 になります。クラッシュの後は、どのメンバーも 1 になりません。ほかのメンバーが動作中なのに、ブートストラップのオプションが有効なままの場合にも発生します。
confirm:
  command: cat /bitnami/mariadb/data/grastate.dat
  en: >-
    In a helper pod that mounts each member's PVC at /bitnami/mariadb, compare safe_to_bootstrap and
    seqno. In images other than Bitnami's, the file is in /var/lib/mysql.
  ja: 各メンバーの PVC を /bitnami/mariadb にマウントした作業用の Pod で、safe_to_bootstrap と seqno を比べます。Bitnami 以外のイメージでは、ファイルは /var/lib/mysql にあります。
fix:
  en: >-
    Continue only if all members are down. Snapshot every volume, and read grastate.dat from a
    helper pod. MEMBER is the ordinal with safe_to_bootstrap: 1, or else the highest seqno (for -1,
    run mysqld --wsrep-recover).
  ja: >-
    すべてのメンバーが停止している場合にだけ続けます。全ボリュームのスナップショットを取り、作業用の Pod から grastate.dat を読みます。MEMBER は safe_to_bootstrap: 1 のメンバー、なければ seqno が最大のメンバーの番号です(-1 の場合は mysqld --wsrep-recover で求めます)。
then:
  - en: Delete only the StatefulSet, because podManagementPolicy is immutable.
    ja: podManagementPolicy は変更できないため、StatefulSet だけを削除します。
    command: kubectl delete statefulset STATEFULSET_NAME -n NAMESPACE --cascade=orphan --timeout=1m
  - en: >-
      Upgrade Bitnami's chart with the same passwords, then delete the pods. Add
      forceSafeToBootstrap: true if no member was safe.
    ja: >-
      同じパスワードで Bitnami のチャートをアップグレードしてから、Pod を削除します。safe_to_bootstrap: 1 のメンバーがなければ、forceSafeToBootstrap: true を追加します。
    by_hand: [stop-pods]
    yaml: |
      # values.yaml
      podManagementPolicy: Parallel
      galera:
        bootstrap:
          forceBootstrap: true
          bootstrapFromNode: MEMBER
  - en: >-
      Once all members have joined, upgrade again without galera.bootstrap. Keep the passwords and
      podManagementPolicy: Parallel.
    ja: すべてのメンバーが参加したら、galera.bootstrap を外して再度アップグレードします。パスワードと podManagementPolicy の Parallel はそのままにします。
risk:
  en: >-
    Bootstrapping an outdated member loses transactions. If another member is running, only turn off
    bootstrapping, or the cluster splits.
  ja: 古いメンバーからブートストラップするとトランザクションが失われます。稼働中のメンバーがある場合は、クラスターが分裂するため、ブートストラップの設定を無効にするだけにしてください。
sources:
  - https://github.com/bitnami/charts/issues/2260
  - https://github.com/bitnami/bitnami-docker-mariadb-galera/issues/52
  - https://github.com/bitnami/charts/blob/5165628ae06697f8f68a670bef7739d93c4b7f44/bitnami/mariadb-galera/README.md
  - https://github.com/bitnami/charts/blob/00bc54b5440bbc3cae1771f0f61d6aa7065c13ec/bitnami/mariadb-galera/README.md
examples:
  - >-
    [ERROR] WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last
    one to leave the cluster and may not contain all the updates.
  - >-
    ERROR ==> It is not safe to bootstrap form this node ('safe_to_bootstrap=0' is set in
    'grastate.dat').
near_misses:
  - >-
    safe_to_bootstrap: 0
