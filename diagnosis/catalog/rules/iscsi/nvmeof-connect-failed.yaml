title: unable to attach any nvme devices
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'unable to attach any nvme devices'
  - 'Failed to write to /dev/nvme-fabrics'
  - 'write /dev/nvme-fabrics:'
  - 'open /dev/nvme-fabrics'
  - 'no handler found for transport tcp'
  - 'failed to connect to any NVMe path'
  - 'Failed to stage volume*attach failed: Invalid argument (os error 22)'
  - 'attach failed: IO error*hostnqn='
  - 'Subsystem ''nqn.*'' does not allow host'
unless:
  - 'nvme-fabrics: Operation already in progress'
summary:
  en: The NVMe-oF connection failed, likely because the nvme_tcp module is not loaded on the node.
  ja: NVMe-oF の接続に失敗しました。ノードに nvme_tcp モジュールがロードされていない可能性があります。
explanation:
  en: >-
    The driver connects through /dev/nvme-fabrics, which needs the kernel module for the transport.
    The connection also fails if the target's port (usually 4420) is unreachable, the subsystem does
    not allow the host's NQN, or one host ID is used with two host NQNs.
  ja: ドライバーは /dev/nvme-fabrics を通じて接続するため、トランスポート用のカーネルモジュールが必要です。ターゲットのポート(通常は 4420)に到達できない場合、サブシステムがホストの NQN を許可していない場合、1 つのホスト ID を 2 つのホスト NQN で使っている場合にも失敗します。
confirm:
  command: dmesg -T | grep -i nvme
  en: >-
    As root on the pod's node, read the NVMe kernel messages. The message "no handler found for
    transport" means that the module is missing. Other lines give the connection error.
  ja: Pod のノードで root として実行します。"no handler found for transport" ならモジュールがありません。それ以外の行には接続エラーの理由が表示されます。
fix:
  en: Load the module on every node. On Ubuntu, it can be in the linux-modules-extra package.
  ja: すべてのノードでモジュールをロードします。Ubuntu では linux-modules-extra パッケージに含まれていることがあります。
  command: sudo modprobe nvme-tcp
then:
  - en: Load it at every boot.
    ja: 起動のたびにロードされるようにします。
    command: echo nvme-tcp | sudo tee /etc/modules-load.d/nvme-tcp.conf
lesson: volumes
sources:
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
  - https://github.com/democratic-csi/democratic-csi/issues/418
  - https://github.com/kubernetes-csi/csi-driver-nvmf/issues/34
  - https://github.com/linux-nvme/nvme-cli/issues/438
  - https://github.com/openebs/mayastor/issues/468
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-13b4" : rpc error: code = Unknown desc = unable
    to attach any nvme devices
  - >-
    Failed to stage volume: attach failed: Invalid argument (os error 22)
near_misses:
  - >-
    crw-------. 1 root root 10, 122 Jul 1 20:47 /dev/nvme-fabrics
  - >-
    Failed to write to /dev/nvme-fabrics: Operation already in progress
causes:
  - id: mayastor-target-unavailable
    clues:
      - '(os error 5), args: hostnqn=nqn.2019-05.io.openebs'
      - 'does not allow host ''nqn.2019-05.io.openebs'
    summary:
      en: >-
        The node cannot connect to the Mayastor volume, likely because its target is missing or
        outdated after a node outage.
      ja: ノードが Mayastor のボリュームに接続できません。ノードの障害の後、ターゲットがなくなったか古いままになっている可能性があります。
    confirm:
      command: kubectl get pods -A -l app=io-engine -o wide
      en: >-
        Check whether an io-engine pod is down or has restarted. Then run kubectl mayastor get
        volumes, and check whether the volume has a target node.
      ja: io-engine の Pod が停止または再起動していないかを確認します。続いて kubectl mayastor get volumes を実行し、ボリュームにターゲットノードがあるかを確認します。
    fix:
      en: >-
        Move the pod to another node, so that Mayastor publishes the volume again. First cordon its
        node.
      ja: Mayastor がボリュームを公開し直すように、Pod を別のノードに移します。まず、現在のノードを cordon します。
      command: kubectl cordon NODE_NAME
    then:
      - en: Delete the pod so that its controller recreates it.
        ja: Pod を削除してコントローラーに再作成させます。
        risky: true
        action: delete-pod
      - en: When the new pod is scheduled, uncordon the node.
        ja: 新しい Pod がスケジュールされたら、ノードを uncordon します。
        command: kubectl uncordon NODE_NAME
    risk:
      en: A deleted pod that has no controller is not recreated.
      ja: コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/openebs/mayastor/issues/1724
      - https://github.com/openebs/mayastor/issues/1747
      - https://github.com/openebs/mayastor/issues/1770
      - https://github.com/openebs/mayastor/issues/1850
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = Failed
        to stage volume 3bfb: attach failed: IO error: Input/output error (os error 5), args:
        hostnqn=nqn.2019-05.io.openebs:node-name:worker-1
      - >-
        MountVolume.MountDevice failed for volume "pvc-209c" : rpc error: code = Internal desc =
        Failed to stage volume 209c: attach failed: IO error: Input/output error (os error 5), args:
        hostnqn=nqn.2019-05.io.openebs:node-name:n1,transport=tcp,traddr=10.0.0.1,trsvcid=8420
      - >-
        [2025-04-08T14:47:27.603443762+00:00 ERROR mayastor::spdk:ctrlr.c:838] Subsystem
        'nqn.2019-05.io.openebs:17f6' does not allow host 'nqn.2019-05.io.openebs:node-name:n1'
