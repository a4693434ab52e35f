title: 'Timeout waiting for volume state: actual=busy, desired=detached'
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
  en: Snapshot the volume.
  ja: ボリュームのスナップショットを作成します。
  command: aws ec2 create-snapshot --volume-id VOLUME_ID
then:
  - en: >-
      On the old node, start the kubelet, or stop the processes that use the volume and unmount it.
      If the node is unresponsive, stop the instance.
    ja: 元のノードで kubelet を起動するか、ボリュームを使っているプロセスを停止してアンマウントします。ノードが応答しない場合は、インスタンスを停止します。
    risky: true
risk:
  en: >-
    Stopping an instance erases its instance store. Do not force detach the volume, which can
    corrupt its filesystem.
  ja: インスタンスを停止すると、インスタンスストアのデータが消えます。ファイルシステムが破損することがあるため、強制デタッチはしないでください。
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
