title: NodeHasDiskPressure
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'NodeHasDiskPressure'
  - 'kubelet has disk pressure'
  - 'node had condition: [DiskPressure'
  - 'taint {node.kubernetes.io/disk-pressure'
  - 'low on resource: ephemeral-storage'
  - 'low on resource: [DiskPressure]'
  - 'attempting to reclaim*ephemeral-storage'
context:
  - 'Bound pvc-*RWO openebs-hostpath'
  - 'Bound pvc-*RWO local-path'
  - 'Bound pvc-*RWO microk8s-hostpath'
  - 'du -*/var/openebs/local'
  - 'du -*/k3s/storage'
  - 'du -*/opt/local-path-provisioner'
overrides:
  - disk-pressure-taint
  - disk-pressure-eviction
summary:
  en: >-
    A node's disk is almost full, likely because a hostPath-style volume, whose size is not
    enforced, has outgrown its PVC.
  ja: ノードのディスクがほぼ満杯です。サイズが制限されない hostPath 型のボリュームが、PVC の容量を超えて増えた可能性があります。
explanation:
  en: >-
    A local-path or hostpath volume is a plain directory on the node and by default can fill the
    whole disk. The kubelet does not count this data toward any pod and cannot free it, so the
    kubelet evicts other pods. Images and logs share the same disk.
  ja: local-path や hostpath のボリュームはノード上の単なるディレクトリで、デフォルトではディスク全体を使い切れます。kubelet はこれをどの Pod の使用量にも数えず、解放もできないため、ほかの Pod を退避します。イメージやログも同じディスクを使います。
confirm:
  command: du -sh VOLUME_DIRECTORY
  en: >-
    On the node, compare the size of the volume's directory with the PVC's capacity. Replace
    VOLUME_DIRECTORY with the path from kubectl describe pv.
  ja: kubectl describe pv に表示されるパスを指定してノードで実行し、結果を PVC の容量と比べます。
fix:
  en: >-
    Shorten the application's data retention, enlarge the node's disk, or move the volume to storage
    that enforces its size, such as LVM.
  ja: アプリケーションのデータ保持期間を短くするか、ノードのディスクを拡張するか、LVM などサイズを制限できるストレージにボリュームを移します。
then:
  - en: To free space now, remove unused images on the node.
    ja: すぐに空きを作るには、ノードで未使用のイメージを削除します。
    command: crictl rmi --prune
risk:
  en: >-
    Shorter retention discards old data. Prune only if every image, including pause, can be pulled
    again.
  ja: 保持期間を短くすると古いデータは失われます。イメージの削除は、pause を含むすべてを再取得できる場合に限ってください。
sources:
  - https://github.com/SREGym/SREGym/issues/537
  - https://github.com/kubernetes/kubernetes/issues/127548
  - https://github.com/kubernetes/kubernetes/issues/48701
  - https://github.com/kubernetes/kubernetes/issues/35017
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    storage-loki-0 Bound pvc-03d3 10Gi RWO openebs-hostpath 10d Normal NodeHasDiskPressure kubelet
    Node node2
near_misses:
  - >-
    local-path-provisioner-6c86 0/1 Evicted The node was low on resource: ephemeral-storage.
