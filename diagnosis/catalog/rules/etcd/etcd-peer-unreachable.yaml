title: health check for peer … could not connect
operation: etcd
persistence: unknown
confidence: generic
patterns:
  - 'prober detected unhealthy status'
  - 'health check for peer*could not connect'
  - 'cannot fetch cluster info from peer urls'
summary:
  en: An etcd member cannot reach a peer, likely because the peer is down or port 2380 is blocked.
  ja: etcd メンバーがピアに接続できません。ピアが停止しているか、ポート 2380 が遮断されている可能性があります。
explanation:
  en: >-
    This is expected while a peer restarts, and the cluster keeps working if a majority is
    connected. Elections that repeat without a winner mean that quorum is lost. The peer's address
    may also have changed, or a deleted node may still be a member.
  ja: ピアの再起動中に出るのは正常で、過半数が接続されていればクラスターは動作を続けます。リーダーが決まらないまま選出が繰り返される場合は、クォーラムを失っています。ピアのアドレスが変わった場合や、削除したノードがメンバーに残っている場合にも起こります。
confirm:
  command: nc -vz PEER_ADDRESS 2380
  en: >-
    Test the connection from the member's host. A refusal usually means that the peer's etcd is
    stopped. A timeout suggests a network or host problem. Use the peer's IP address or hostname
    (PEER_ADDRESS).
  ja: メンバーのホストで、メッセージのアドレスを指定して実行します。拒否されれば通常は相手の etcd が停止しており、タイムアウトならネットワークかホストの問題です。
fix:
  en: >-
    Start the peer, or read its log to see why it stops, and allow TCP port 2380 between all
    members. If the peer's node is permanently lost and a majority is healthy, remove the peer with
    etcdctl member remove before you add a replacement.
  ja: ピアを起動するか、そのログで停止の理由を調べ、全メンバー間で TCP ポート 2380 を許可します。ノードが完全に失われていて過半数が正常なら、代わりを追加する前に etcdctl member remove で削除します。
values:
  PEER_ADDRESS: 'dial tcp *:2380:'
risk:
  en: >-
    Restarting or removing a healthy member while a peer is unreachable can cost the cluster its
    quorum. Save a snapshot first.
  ja: この状態で正常なメンバーを再起動または削除すると、クォーラムを失うおそれがあります。先にスナップショットを保存してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/api/rafthttp/probing_status.go
  - https://github.com/k3s-io/k3s/issues/2306
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
examples:
  - >-
    health check for peer bbffe1eaef41e5c2 could not connect: dial tcp 10.0.0.12:2380: connect:
    connection refused
near_misses:
  - >-
    rafthttp: started streaming with peer 8ff5541e7188af2f (writer)
