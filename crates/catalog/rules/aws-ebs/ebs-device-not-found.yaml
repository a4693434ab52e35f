operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to find device path /dev/xvd'
  - 'no device path for device "/dev/xvd'
  - 'nvme-Amazon_Elastic_Block_Store_*" not found'
  - 'special device /var/lib/kubelet/plugins/kubernetes.io/aws-ebs/mounts/*does not exist'
summary:
  en: >-
    The EBS device is missing on the node, likely because the volume is not attached although
    Kubernetes records it as attached.
  ja: ノードに EBS デバイスがありません。Kubernetes ではアタッチ済みでも、実際にはアタッチされていない可能性があります。
explanation:
  en: >-
    The volume may have been detached outside Kubernetes, or the device may appear late. On Nitro
    instances, the driver needs the udev links in /dev/disk/by-id, which some custom images lack.
    Old in-tree plugins also skipped the device mount, which a Kubernetes upgrade fixes.
  ja: ボリュームが Kubernetes の外でデタッチされたか、デバイスの出現が遅れていることが考えられます。Nitro インスタンスでは /dev/disk/by-id の udev リンクが必要ですが、カスタムイメージにはないことがあります。古い in-tree プラグインがデバイスのマウントを省く問題は、Kubernetes のアップグレードで解消します。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Check that the volume is attached to this node's instance. If it is, check /dev/disk/by-id on
    the node. Replace VOLUME_ID with the volume ID in the message.
  ja: メッセージの vol- で始まる ID を指定し、このノードのインスタンスにアタッチされているか確認します。アタッチ済みなら、ノードの /dev/disk/by-id を確認します。
fix:
  en: >-
    If retries keep failing, scale the workload to zero, wait until its VolumeAttachment disappears,
    and scale it up again. If only the udev link is missing, use a node image with the NVMe udev
    rules.
  ja: 再試行しても失敗する場合は、ワークロードを 0 にスケールし、VolumeAttachment がなくなるのを待ってから元に戻す。udev のリンクだけがない場合は、NVMe の udev ルールを含むノードイメージを使います。
risk:
  en: >-
    Scaling to zero stops every replica.
  ja: 0 にスケールすると全レプリカが停止します。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2062
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2808
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/mounter/mount_linux.go
  - https://github.com/kubernetes/kubernetes/issues/29548
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = Failed
    to find device path /dev/xvdaa. no device path for device "/dev/xvdaa" volume "vol-0abc" found
  - >-
    mount: special device
    /var/lib/kubelet/plugins/kubernetes.io/aws-ebs/mounts/aws/eu-west-1c/vol-0abc does not exist
near_misses:
  - >-
    Failed to find device path /dev/disk/by-id/scsi-0HC_Volume_1
