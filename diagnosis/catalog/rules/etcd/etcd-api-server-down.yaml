title: The connection to the server …:6443 was refused
operation: etcd
persistence: unknown
confidence: likely
fault: quorum-lost
patterns:
  - ':6443 was refused'
  - ':6443: connect: connection refused'
  - ':6443: getsockopt: connection refused'
  - ':6443: i/o timeout'
  - ':6443: connect: connection timed out'
  - ':6443: connect: no route to host'
  - ':6443/*Client.Timeout exceeded'
  - ':6443/*TLS handshake timeout'
  - ':6443/*context deadline exceeded'
context:
  - 'master*kubeadm reset'
  - 'control-plane*kubeadm reset'
  - 'controlplane*kubeadm reset'
  - 'kubeadm reset on*master'
  - 'kubeadm reset on*control'
  - '[reset]*/var/lib/etcd'
  - 'remove etcd member'
  - 'etcdctl*member remove'
  - 'delete node master'
  - 'delete node control'
  - 'delete node cp'
  - 'node "*master*" deleted'
  - 'node "*control*" deleted'
  - 'node "cp*" deleted'
  - 'Removing Node master'
  - 'Removing Node control'
  - 'etcdserver: no leader'
  - 'etcdserver: request timed out'
  - 'etcdserver: leader changed'
  - 'is starting a new election'
  - 'prober detected unhealthy status'
  - 'health check for peer'
  - ':2380: connect:'
  - ':2380: i/o timeout'
  - '[-]etcd failed'
unless:
  - 'rpc error'
summary:
  en: >-
    The API server is unreachable, likely because etcd lost quorum when a control plane node was
    removed or failed.
  ja: API サーバーに到達できません。コントロールプレーンノードの削除や障害により、etcd がクォーラムを失った可能性があります。
explanation:
  en: >-
    The API server stops without etcd, which needs a majority of its registered members. A node that
    is deleted or wiped without leaving etcd still counts, so losing one of two, or two of three,
    stops the cluster. If the only control plane node was reset, its data is gone and only a
    snapshot can bring it back.
  ja: API サーバーは etcd がないと停止します。etcd には登録済みメンバーの過半数が必要です。etcd から外さずに削除や初期化をしたノードも数に含まれるため、2 台中 1 台、または 3 台中 2 台を失うとクラスターが停止します。唯一のコントロールプレーンノードをリセットした場合はデータが消えているため、スナップショットからしか復旧できません。
confirm:
  command: etcdctl endpoint status -w table --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key
  en: >-
    Run this on each control plane node, through crictl exec if etcdctl is not installed. If no
    member reports a leader, quorum is lost or etcd is down. The paths are for kubeadm.
  ja: 各コントロールプレーンノードで実行します。etcdctl がなければ crictl exec で実行します。リーダーを報告するメンバーがなければ、クォーラムを失っているか etcd が停止しています。パスは kubeadm のものです。
fix:
  en: >-
    Start the stopped nodes with their existing data. If etcd then runs on a majority, you are done.
  ja: 停止しているノードを既存のデータのまま起動します。過半数のノードで etcd が動作すれば完了です。
then:
  - en: >-
      Only if a majority is lost for good, stop etcd and the API server everywhere, and back up
      every data directory.
    ja: 過半数が完全に失われた場合に限り、すべてのノードで etcd と API サーバーを停止し、各データディレクトリをバックアップします。
  - en: >-
      Restore the newest member's member/snap/db file as a one-member cluster, using etcdutl
      snapshot restore with --skip-hash-check, --bump-revision and --mark-compacted. Then join the
      others again, one at a time, with empty data directories.
    ja: --skip-hash-check、--bump-revision、--mark-compacted を付けた etcdutl snapshot restore で、最も新しいメンバーの member/snap/db ファイルを 1 メンバーのクラスターとして復元します。その後、ほかのノードを空のデータディレクトリで 1 台ずつ参加させ直します。
    risky: true
risk:
  en: Restoring can lose the latest writes. Keep the lost members powered off.
  ja: 復元すると直近の書き込みが失われることがあります。失われたメンバーの電源は切ったままにしてください。
lesson: quorum
sources:
  - https://github.com/kubernetes/kubernetes/issues/100677
  - https://github.com/kubernetes/kubeadm/issues/2188
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/k3s-io/k3s/issues/3174
examples:
  - >-
    node "master-2" deleted The connection to the server 10.0.0.11:6443 was refused - did you
    specify the right host or port?
  - |-
    root@master-2:~# kubeadm reset
    kubelet[912]: Unable to register node "master-1" with API server: Post "https://10.0.0.11:6443/api/v1/nodes": dial tcp 10.0.0.11:6443: connect: connection refused
near_misses:
  - >-
    The connection to the server 10.0.0.11:6443 was refused - did you specify the right host or
    port?
  - >-
    kubelet[912]: Unable to register node "master-1" with API server: Post
    "https://10.0.0.11:6443/api/v1/nodes": dial tcp 10.0.0.11:6443: connect: connection refused
  - >-
    node "worker-2" deleted The connection to the server 10.0.0.11:6443 was refused - did you
    specify the right host or port?
  - >-
    root@worker-1:~# kubeadm reset The connection to the server 10.0.0.11:6443 was refused - did you
    specify the right host or port?
causes:
  - id: k3s-api-server-down
    clues:
      - 'k3s['
      - '+k3s'
      - '/k3s'
      - 'k3s server'
      - 'k3s.service'
      - 'msg="*k3s'
      - 'rke2'
      - 'k3s kubectl'
    confirm:
      command: journalctl -u k3s -u rke2-server -n 200
      en: >-
        On a server, look for repeated elections and for peers that cannot be reached on port 2380.
      ja: サーバーで実行し、選出の繰り返しや、ポート 2380 で到達できないピアがないか確認します。
    fix:
      en: >-
        Start the stopped servers, and open port 2380 between them. If that is possible, you are
        done.
      ja: 停止しているサーバーを起動し、サーバー間のポート 2380 を開放します。これができれば完了です。
    then:
      - en: >-
          Only if a majority is lost for good, stop every server, and back up its server directory
          under /var/lib/rancher.
        ja: 過半数が完全に失われた場合に限り、すべてのサーバーを停止し、/var/lib/rancher の下の server ディレクトリをバックアップします。
      - en: >-
          Run one server once with --cluster-reset, and start it. On the others, move server/db
          aside and start them.
        ja: 1 台のサーバーを --cluster-reset 付きで 1 回実行してから起動します。ほかのサーバーでは server/db を退避してから起動します。
        risky: true
    risk:
      en: Resetting while other servers run splits the cluster, and can lose the latest writes.
      ja: ほかのサーバーの動作中にリセットすると、クラスターが分裂し、直近の書き込みが失われることがあります。
    examples:
      - >-
        k3s kubectl: node "master-2" deleted The connection to the server 10.0.0.11:6443 was refused
        - did you specify the right host or port?
