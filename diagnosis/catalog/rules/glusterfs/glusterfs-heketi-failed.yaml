title: 'failed to create volume: see kube-controller-manager.log for details'
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to create volume: see kube-controller-manager.log for details'
  - 'glusterfs: create volume err'
  - 'failed to create volume: failed to create volume: Post *8080/volumes'
unless:
  - 'No space'
summary:
  en: >-
    Heketi did not create the GlusterFS volume, likely because it is unreachable, rejects the
    credentials or lacks three usable nodes.
  ja: Heketi が GlusterFS のボリュームを作成しませんでした。到達できない、認証情報が拒否された、使用可能なノードが 3 台に満たない、のいずれかの可能性があります。
explanation:
  en: >-
    kube-controller-manager calls resturl from the control plane's host network, where Service names
    usually do not resolve. By default, Heketi needs three online nodes with free space. Kubernetes
    1.26 removed the in-tree glusterfs plugin.
  ja: kube-controller-manager はコントロールプレーンのホストネットワークから resturl を呼び出すため、通常は Service 名を解決できません。Heketi には、デフォルトで空き容量のあるオンラインのノードが 3 台必要です。in-tree の glusterfs プラグインは Kubernetes 1.26 で削除されました。
confirm:
  command: kubectl logs -n kube-system -l component=kube-controller-manager --tail=500 | grep -i -e gluster -e 'create volume'
  en: >-
    Look in the kube-controller-manager log for the reason that the event omits. Also read Heketi's
    log.
  ja: イベントでは省略された理由が表示されます。Heketi のログも確認します。
fix:
  en: >-
    Create a StorageClass with a resturl that the control plane can reach, and with a restuser,
    Secret and clusterid that match Heketi's. Add nodes or devices, or reduce the number of replicas
    in volumetype.
  ja: コントロールプレーンから到達できる resturl を持ち、restuser、Secret、clusterid が Heketi と一致する StorageClass を作成します。ノードやデバイスを追加するか、volumetype でレプリカ数を減らします。
then:
  - en: >-
      Before you upgrade to Kubernetes 1.26, which removed the glusterfs plugin, move the volumes to
      a CSI driver or an NFS export.
    ja: glusterfs プラグインが削除された Kubernetes 1.26 にアップグレードする前に、ボリュームを CSI ドライバーか NFS のエクスポートに移行します。
risk:
  en: Reducing the number of replicas means that the volume tolerates fewer failures.
  ja: レプリカを減らすと耐障害性が下がります。
sources:
  - https://github.com/heketi/heketi/issues/1899
  - https://github.com/heketi/heketi/issues/817
  - https://github.com/heketi/heketi/issues/1787
  - https://github.com/heketi/heketi/issues/1643
examples:
  - >-
    Failed to provision volume with StorageClass "gluster": failed to create volume: failed to
    create volume: see kube-controller-manager.log for details
near_misses:
  - >-
    glusterfs: create volume of size: 1073741824 bytes
