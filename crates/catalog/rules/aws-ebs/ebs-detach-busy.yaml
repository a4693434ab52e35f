operation: detach
persistence: unknown
confidence: likely
patterns:
  - 'actual=busy, desired=detached'
  - 'actual="busy" desired="detached"'
summary:
  en: The EBS volume cannot be detached, likely because it is still mounted on the old node.
  ja: EBS ボリュームをデタッチできません。元のノードでまだマウントされている可能性があります。
explanation:
  en: >-
    EC2 reports busy while the operating system keeps the device open. The kubelet may be down, or
    may have left a mount behind.
  ja: OS がデバイスを開いている間、EC2 は busy を報告します。kubelet が停止しているか、マウントが残っていることが考えられます。
confirm:
  command: lsblk -o NAME,SERIAL,MOUNTPOINT
  en: >-
    On the old node, check whether the volume still has a mount point, which confirms the cause. On
    Nitro instances, the SERIAL column shows the volume ID.
  ja: 元のノードで実行します。Nitro インスタンスでは SERIAL がボリューム ID です。マウントポイントがあれば、それが原因です。
fix:
  en: >-
    Restore the kubelet, or stop the processes that use the volume and unmount it. If the node is
    unresponsive, stop the instance so that the volume can be released.
  ja: kubelet を復旧するか、ボリュームを使っているプロセスを停止してアンマウントする。ノードが応答しない場合は、インスタンスを停止してボリュームを解放します。
risk:
  en: >-
    Stopping an instance stops its pods and erases its instance store. Avoid force detaching the
    volume, which can corrupt its filesystem. If you must force detach it, take a snapshot first.
  ja: インスタンスを停止すると Pod が止まり、インスタンスストアのデータも消えます。強制デタッチはファイルシステムを破損することがあるため避けてください。やむを得ない場合は、先にスナップショットを取得してください。
lesson: node-failure
sources:
  - https://github.com/kubernetes/kubernetes/issues/37854
  - https://github.com/kubernetes/kubernetes/issues/38824
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1032
  - https://github.com/kubernetes/kubernetes/issues/32881
examples:
  - >-
    Error detaching volumeID "vol-0abc": Timeout waiting for volume state: actual=busy,
    desired=detached
near_misses:
  - >-
    Waiting for volume "vol-0abc" state: actual=detaching, desired=detached
