title: 'listen tcp …:2380: bind: cannot assign requested address'
operation: etcd
persistence: unknown
confidence: likely
patterns:
  - ':2380: bind: cannot assign requested address'
  - ':2379: bind: cannot assign requested address'
overrides:
  - etcd-peer-unreachable
summary:
  en: etcd cannot listen on its configured address, likely because the node's IP address changed.
  ja: etcd が設定されたアドレスで待ち受けできません。ノードの IP アドレスが変わった可能性があります。
explanation:
  en: >-
    kubeadm writes the node's address into etcd's manifest and certificates, and does not follow a
    new DHCP lease. The API server then fails too. A public or floating IP that is not on an
    interface, or a network that is not up yet, has the same effect. This error does not indicate
    damaged data.
  ja: kubeadm はノードのアドレスを etcd のマニフェストと証明書に書き込み、DHCP による変更には追従しません。その結果、API サーバーも起動できません。インターフェースにないパブリック IP やフローティング IP、起動前のネットワークでも同じエラーになります。データの破損を示すエラーではありません。
confirm:
  command: grep listen- /etc/kubernetes/manifests/etcd.yaml
  en: Run this on the node, and compare the addresses with the output of ip addr.
  ja: ノードで実行し、アドレスを ip addr の出力と比べます。
fix:
  en: >-
    Give the node its previous address and make it static. For a floating IP, put the interface's
    address in --listen-peer-urls and --listen-client-urls. If the address must change, run etcdctl
    member update, and update the manifests, certificates and kubeconfig files.
  ja: ノードに以前のアドレスを割り当てて固定します。フローティング IP の場合は、--listen-peer-urls と --listen-client-urls にインターフェースのアドレスを指定します。アドレスの変更が必要なら、etcdctl member update を実行し、マニフェスト、証明書、kubeconfig ファイルを更新します。
risk:
  en: >-
    Back up /etc/kubernetes and etcd's data directory before you change the address. Do not run
    kubeadm reset to fix the address, because it erases the member's data.
  ja: アドレスを変更する前に、/etc/kubernetes と etcd のデータディレクトリをバックアップしてください。メンバーのデータが消去されるため、アドレスを直す目的で kubeadm reset を実行しないでください。
lesson: quorum
sources:
  - https://github.com/kubernetes/kubeadm/issues/3299
  - https://github.com/kubernetes/kubernetes/issues/89368
  - https://github.com/etcd-io/etcd/issues/3226
examples:
  - >-
    etcdmain: listen tcp 192.168.0.10:2380: bind: cannot assign requested address
near_misses:
  - >-
    listen tcp 10.0.0.5:8080: bind: cannot assign requested address
