title: 'The node was low on resource: ephemeral-storage'
operation: use-volume
persistence: unknown
confidence: certain
patterns:
  - 'low on resource: ephemeral-storage'
  - 'low on resource: [DiskPressure]'
  - 'low on resource: nodefs'
  - 'low on resource: imagefs'
  - 'must evict pod(s) to reclaim*ephemeral-storage'
  - 'low on resource: inodes'
  - 'must evict pod(s) to reclaim*inodes'
  - 'attempting to reclaim*ephemeral-storage'
  - 'Attempting to reclaim nodefs'
overrides:
  - disk-pressure-taint
  - disk-pressure-node-disk-full
summary:
  en: >-
    The kubelet is freeing space or evicting pods because the node's own disk, not a PVC, is running
    out of space or inodes.
  ja: PVC ではなくノード自身のディスクの空き容量か inode が不足しているため、kubelet が容量の回収や Pod の退避を行っています。
explanation:
  en: >-
    Images, logs, emptyDir volumes, writable layers and hostPath or local-path volumes share the
    node's disk. The size of hostPath and local-path volumes is not enforced. By default, eviction
    starts below 10% free space (15% on the image filesystem) or 5% free inodes. The evicted pod is
    not necessarily the one that filled the disk.
  ja: イメージ、ログ、emptyDir ボリューム、書き込み可能レイヤー、サイズが制限されない hostPath や local-path のボリュームは、ノードのディスクを共有します。デフォルトでは、空き容量が 10%(イメージ用のファイルシステムでは 15%)、または空き inode が 5% を下回ると退避が始まります。退避された Pod がディスクを埋めたとは限りません。
confirm:
  command: kubectl get --raw /api/v1/nodes/NODE_NAME/proxy/stats/summary
  en: >-
    Check availableBytes and inodesFree in node.fs, and find the pods with the largest usedBytes or
    inodesUsed under ephemeral-storage.
  ja: node.fs の availableBytes と inodesFree を確認し、ephemeral-storage の usedBytes や inodesUsed が大きい Pod を探します。
fix:
  en: >-
    Enlarge the node's root filesystem, or mount a data disk at /var/lib/kubelet and
    /var/lib/containerd.
  ja: ノードのルートファイルシステムを拡張するか、/var/lib/kubelet と /var/lib/containerd にデータディスクをマウントします。
then:
  - en: To free space now, remove unused images on the node.
    ja: すぐに空きを作るには、ノードで未使用のイメージを削除します。
    command: crictl rmi --prune
  - en: If the message says that a container was using gigabytes, move its files to a PVC instead.
    ja: メッセージにあるコンテナの使用量(was using)が数 GB 以上であれば、代わりにそのファイルを PVC に移します。
    alternative: true
risk:
  en: >-
    Drain the node before moving its directories. Prune only if every image, including pause, can be
    pulled again.
  ja: ディレクトリを移す前にノードをドレインしてください。イメージの削除は、pause を含むすべてを再取得できる場合に限ってください。
sources:
  - https://github.com/kubernetes/website/blob/000467288703108f29268f8221eb193b705d9547/content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md
  - https://github.com/kubernetes/kubernetes/issues/91600
  - https://github.com/kubernetes/kubernetes/blob/00fe2cfe6cfa2513f8165b696a2570cbbd2498cf/pkg/kubelet/eviction/helpers.go
  - https://github.com/kubernetes/kubernetes/issues/127548
  - https://github.com/k3s-io/k3s/issues/888
  - https://github.com/kubernetes/kubernetes/issues/45558
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    The node was low on resource: ephemeral-storage. Container app was using 92Ki, which exceeds its
    request of 0.
  - >-
    The node was low on resource: inodes.
  - >-
    eviction manager: attempting to reclaim ephemeral-storage
  - >-
    Warning EvictionThresholdMet Attempting to reclaim nodefs
near_misses:
  - >-
    The node was low on resource: memory. Container app was using 920Mi, which exceeds its request
    of 0.
  - >-
    The node was low on resource: pids.
  - >-
    "Eviction manager: attempting to reclaim" resourceName="memory"
causes:
  - id: disk-pressure-eviction-large-container
    confidence: likely
    clues:
      - 'Gi, which exceeds its request'
      - 'Gi, request is'
    summary:
      en: >-
        The node's disk is almost full, likely because this container wrote gigabytes of files or
        logs to it.
      ja: ノードのディスクがほぼ満杯です。このコンテナが数 GB 以上のファイルやログを書き込んだ可能性があります。
    fix:
      en: Mount a PVC where the container writes large files, or reduce its log output.
      ja: コンテナが大きなファイルを書き込む場所に PVC をマウントするか、ログの出力を減らします。
    then:
      - en: Set a limit, which also reserves that much space when the pod is scheduled.
        ja: 制限を設定します。Pod のスケジュール時に、同じ容量が確保されます。
        by_hand: [change-pod-template]
        risky: true
        yaml: |
          # Pod template
          spec:
            containers:
              - name: CONTAINER_NAME
                resources:
                  limits:
                    ephemeral-storage: SIZE
    risk:
      en: A pod that exceeds its limit is evicted and loses its emptyDir data.
      ja: 制限を超えた Pod は退避され、emptyDir のデータを失います。
    examples:
      - >-
        The node was low on resource: ephemeral-storage. Container app was using 38Gi, which exceeds
        its request of 0.
