title: 'bad member ID arg (strconv.ParseUint: parsing "": invalid syntax)'
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'bad member ID arg*parsing ""'
context:
  - 'bitnami'
  - 'Updating member in existing cluster'
  - 'Detected data from previous deployments'
  - 'member_id'
  - 'expecting ID in Hex'
summary:
  en: >-
    An etcd pod cannot rejoin, likely because the Bitnami startup script found no member ID for the
    data on its volume.
  ja: etcd の Pod が再参加できません。Bitnami の起動スクリプトが、ボリューム上のデータに対応するメンバー ID を見つけられなかった可能性があります。
explanation:
  en: >-
    Older Bitnami images store the ID in a member_id file, which can end up empty. The chart's
    preStop hook can also remove the member from the cluster while its PVC keeps the old data.
  ja: 古い Bitnami のイメージは ID を member_id ファイルに保存しますが、このファイルが空になることがあります。チャートの preStop フックがメンバーをクラスターから削除し、PVC に古いデータだけが残ることもあります。
confirm:
  command: etcdctl member list -w table
  en: Run this in a healthy etcd pod, and check whether the failing member is listed.
  ja: 正常な etcd の Pod で実行し、失敗しているメンバーが一覧にあるかを確認します。
fix:
  en: >-
    If the member is listed, write its ID to the member_id file in its data directory. Otherwise,
    stop the member, move its data directory aside and start the pod with
    ETCD_INITIAL_CLUSTER_STATE=existing.
  ja: メンバーが一覧にあれば、その ID をデータディレクトリの member_id に書き込みます。なければ、そのメンバーを停止してディレクトリを別の場所に移し、ETCD_INITIAL_CLUSTER_STATE=existing で Pod を起動します。
risk:
  en: >-
    Before you move the member's data directory, save a snapshot and check that a majority of
    members is healthy. Otherwise, that directory may hold the only copy of the data. When a member
    rejoins a one-member cluster, writes stop until it has started.
  ja: メンバーのデータディレクトリを移動する前にスナップショットを保存し、過半数が正常であることを確認してください。正常でない場合、このディレクトリがデータの唯一のコピーかもしれません。単一メンバーのクラスターに投票メンバーを追加すると、それが起動するまで書き込みが止まります。
lesson: quorum
sources:
  - https://github.com/milvus-io/milvus/issues/16894
  - https://github.com/bitnami/charts/issues/6251
  - https://github.com/bitnami/bitnami-docker-etcd/pull/21
  - https://github.com/bitnami/containers/issues/23531
examples:
  - >-
    Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex
near_misses:
  - >-
    Error: bad member ID arg (strconv.ParseUint: parsing "etcd-1": invalid syntax), expecting ID in
    Hex
