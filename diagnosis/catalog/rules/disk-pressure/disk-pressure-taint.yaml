title: 'node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }'
operation: schedule
persistence: unknown
confidence: certain
patterns:
  - 'taint {node.kubernetes.io/disk-pressure'
  - 'node had condition: [DiskPressure'
  - 'Taints: node.kubernetes.io/disk-pressure'
  - 'kubelet has disk pressure'
  - 'status is now: NodeHasDiskPressure'
  - 'NodeHasDiskPressure'
  - 'KubeletHasDiskPressure'
  - 'node has conditions: [DiskPressure'
summary:
  en: A node does not accept pods because its disk is almost full (DiskPressure).
  ja: ディスクがほぼ満杯(DiskPressure)のため、ノードが Pod を受け付けません。
explanation:
  en: >-
    By default, the kubelet reports DiskPressure below 10% free space, 15% on the image filesystem,
    or 5% free inodes. It cannot free hostPath or local-path data, whose size is not enforced. On
    kind, k3d and minikube, these thresholds apply to the disk of the host or its VM.
  ja: デフォルトでは、空き容量が 10%(イメージ用のファイルシステムでは 15%)、または空き inode が 5% を下回ると、kubelet が DiskPressure を報告します。サイズが制限されない hostPath や local-path のデータは、kubelet には解放できません。kind、k3d、minikube では、ホストやその VM のディスクで判定されます。
confirm:
  command: df -h
  en: >-
    On the node, check the free space on the filesystems that hold /var/lib/kubelet and the
    container runtime's data. If they have enough space, the node may have run out of inodes.
  ja: ノードで、/var/lib/kubelet とコンテナランタイムのデータがあるファイルシステムの空き容量を確認します。空きがある場合は、inode が枯渇している可能性があります。
fix:
  en: >-
    Enlarge the node's root filesystem, or mount a data disk at /var/lib/kubelet and
    /var/lib/containerd.
  ja: ノードのルートファイルシステムを拡張するか、/var/lib/kubelet と /var/lib/containerd にデータディスクをマウントします。
then:
  - en: To free space now, remove unused images on the node.
    ja: すぐに空きを作るには、ノードで未使用のイメージを削除します。
    command: crictl rmi --prune
  - en: >-
      The taint clears about five minutes after usage falls. Removing or tolerating it does not
      help.
    ja: 使用量が下がると、約 5 分後に taint は外れます。taint の削除や toleration の追加では解決しません。
risk:
  en: >-
    Drain the node before moving its directories. Prune only if every image, including pause, can be
    pulled again.
  ja: ディレクトリを移す前にノードをドレインしてください。イメージの削除は、pause を含むすべてを再取得できる場合に限ってください。
sources:
  - https://github.com/kubernetes/website/blob/000467288703108f29268f8221eb193b705d9547/content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md
  - https://github.com/kubernetes/kubernetes/issues/93711
  - https://github.com/crc-org/crc/issues/4798
  - https://github.com/snowdrop/k8s-infra/issues/249
  - https://github.com/canonical/microk8s/issues/29
  - https://github.com/kubernetes/kubernetes/issues/54058
  - https://github.com/kubernetes/minikube/issues/7073
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.
  - >-
    Pod was rejected: The node had condition: [DiskPressure].
  - >-
    Normal NodeHasDiskPressure 56m (x11 over 2d2h) kubelet Node node2
  - >-
    Failed to admit pod web-0_default(d228) - node has conditions: [DiskPressure]
near_misses:
  - >-
    Tolerations: node.kubernetes.io/disk-pressure:NoSchedule op=Exists
  - >-
    DiskPressure False KubeletHasNoDiskPressure kubelet has no disk pressure
  - >-
    Normal NodeHasNoDiskPressure kubelet Node node2 status is now: NodeHasNoDiskPressure
