title: bootstrap data already found and encrypted with different token
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'already found and encrypted with different token'
  - 'already found and encrypted with a different token'
summary:
  en: >-
    k3s or RKE2 cannot decrypt its datastore because the configured token differs from the one that
    the cluster was created with.
  ja: 設定されたトークンがクラスターの作成時のものと異なるため、k3s または RKE2 がデータストアを復号できません。
explanation:
  en: >-
    The server token encrypts the cluster's CA keys in the datastore and in every snapshot. A server
    without the original token generates a new one, so restoring on a new host or reusing a database
    fails.
  ja: サーバートークンは、データストアとすべてのスナップショットにあるクラスターの CA 鍵を暗号化します。元のトークンがないサーバーは新しいトークンを生成するため、新しいホストでの復元やデータベースの再利用に失敗します。
confirm:
  command: ls -l /var/lib/rancher/k3s/server/token /var/lib/rancher/rke2/server/token
  en: >-
    Check for the token file on an original server or in its backup. Whichever of the two files
    exists holds the required token.
  ja: 元のサーバーで実行するか、そのバックアップを調べます。存在するほうのファイルに、必要なトークンがあります。
fix:
  en: >-
    Pass the original server token with --token, or set token in config.yaml. Then start the server
    or run the restore again. Back up the token together with the snapshots.
  ja: 元のサーバートークンを --token で渡すか config.yaml の token に設定して、起動または復元をやり直します。トークンはスナップショットと一緒にバックアップします。
risk:
  en: >-
    The token grants full control of the cluster, so keep it secret. Do not delete the bootstrap
    data, which holds the CA keys.
  ja: トークンがあればクラスター全体を操作できるため、秘密にしてください。ブートストラップデータには CA 鍵が含まれるため、削除しないでください。
lesson: quorum
sources:
  - https://github.com/rancher/rke2/issues/1898
  - https://github.com/rancher/rke2/issues/2410
  - https://github.com/k3s-io/docs/pull/454
examples:
  - >-
    FATA[0120] bootstrap data already found and encrypted with different token
near_misses:
  - >-
    Reconciling bootstrap data between datastore and disk
