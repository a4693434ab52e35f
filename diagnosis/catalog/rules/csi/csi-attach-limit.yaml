title: 'AttachVolume.Attach failed for volume … rpc error: code = ResourceExhausted'
operation: attach
persistence: permanent
confidence: generic
fault: volume-limit
patterns:
  - 'Attach failed for volume*code = ResourceExhausted'
  - 'attachment limit exceeded'
unless:
  - 'rate limit'
  - 'ratelimit'
  - 'rate_limit'
  - 'too many requests'
  - 'throttl'
  - 'quota'
overrides:
  - csi-quota-exceeded
summary:
  en: The attach failed, likely because the node has reached its limit of attached volumes.
  ja: アタッチに失敗しました。ノードのボリューム数が上限に達している可能性があります。
explanation:
  en: >-
    Each machine can attach only a limited number of volumes. The scheduler chose the node anyway,
    so either the driver reports a limit that is too high, or volumes from outside Kubernetes take
    up slots. To prevent a repeat, correct the limit that the driver reports, upgrade the driver, or
    use a larger machine type.
  ja: マシンにアタッチできるボリュームの数には上限があります。それでもスケジューラーがこのノードを選んだのは、ドライバーが報告する上限が大きすぎるか、Kubernetes 以外のボリュームがスロットを使っているためです。再発を防ぐには、ドライバーが報告する上限を修正するか、ドライバーをアップグレードするか、より大きいマシンタイプを使います。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: >-
    Compare Count under Allocatables with the number of volumes that are actually attached to the
    machine.
  ja: Allocatables の Count を、マシンに実際にアタッチされているボリュームの数と比較します。
fix:
  en: Cordon the node.
  ja: ノードを cordon します。
  command: kubectl cordon NODE_NAME
then:
  - en: >-
      Delete the pod so that it moves to another node in the volume's zone. Add a node if none has
      room.
    ja: Pod を削除して、ボリュームと同じゾーンの別のノードに移します。空きのあるノードがなければ追加します。
    risky: true
    action: delete-pod
  - en: Once the pod is running, uncordon the node.
    ja: Pod が起動したら、ノードを uncordon します。
    command: kubectl uncordon NODE_NAME
risk:
  en: A deleted pod is not recreated unless it has a controller.
  ja: コントローラーのない Pod は、削除すると再作成されません。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc = no
    free slot on the node
near_misses:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc =
    rate limit exceeded
causes:
  - id: ebs-attachment-limit
    driver: aws-ebs
    title: Attachment limit exceeded for volume
    persistence: unknown
    confidence: certain
    patterns:
      - 'AttachmentLimitExceeded'
      - 'Attachment limit exceeded for volume "vol-'
    unless:
      - 'AttachNetworkInterface'
      - 'attach ENI'
      - 'Interface count'
      - 'network interface'
    summary:
      en: The EBS volume cannot be attached because the EC2 instance has no free attachment slot.
      ja: EC2 インスタンスのアタッチ枠に空きがないため、EBS ボリュームをアタッチできません。
    confirm:
      command: kubectl get csinode NODE_NAME -o yaml
      en: >-
        Compare allocatable.count with the instance type's limit minus its network interfaces and
        other volumes.
      ja: allocatable.count を、インスタンスタイプの上限からネットワークインターフェイスと他のボリュームを引いた数と比較します。
    fix:
      en: Cordon the node.
      ja: ノードを cordon します。
      command: kubectl cordon NODE_NAME
    then:
      - en: >-
          Delete the pod so that it moves to another node in the volume's zone. Add a node if none
          has room.
        ja: Pod を削除して、ボリュームと同じゾーンの別のノードに移します。空きのあるノードがなければ追加します。
        risky: true
        action: delete-pod
      - en: Once the pod is running, uncordon the node.
        ja: Pod が起動したら、ノードを uncordon します。
        command: kubectl uncordon NODE_NAME
      - en: >-
          To prevent a repeat, reserve SLOTS in the driver's chart: one per network interface and
          non-CSI volume.
        ja: 再発を防ぐには、ドライバーのチャートで、ネットワークインターフェイスと CSI 以外のボリュームの合計数 (SLOTS) を予約します。
        yaml: |
          # values.yaml
          node:
            reservedVolumeAttachments: SLOTS
    risk:
      en: A deleted pod is not recreated unless it has a controller.
      ja: コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc
        = Attachment limit exceeded for volume "vol-0abc" on node "i-0def"
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could
        not attach volume "vol-0abc" to node "i-0def": api error AttachmentLimitExceeded
    near_misses:
      - >-
        failed to attach ENI: AttachmentLimitExceeded: Interface count 4 exceeds the limit
      - >-
        failed to attach disk to server 42: attachment limit exceeded
  - id: azure-disk-vm-disk-limit
    driver: azure-disk
    title: maximum number of data disks allowed to be attached
    confidence: certain
    patterns:
      - 'maximum number of data disks allowed to be attached'
      - 'could not find enough disk luns'
    summary:
      en: >-
        The Azure Disk could not be attached because the node already has the maximum number of data
        disks for its VM size.
      ja: Azure Disk をアタッチできません。ノードのデータディスク数が VM サイズの上限に達しています。
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
        volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
        instance aks-pool-1-vmss000000 failed with Code="OperationNotAllowed" Message="The maximum
        number of data disks allowed to be attached to a VM of this size is 4."
    near_misses:
      - >-
        0/8 nodes are available: 8 node(s) exceed max volume count.
  - id: cinder-attach-limit
    driver: cinder
    title: maximum allowed number of disk devices
    persistence: unknown
    confidence: certain
    patterns:
      - 'maximum allowed number of disk devices'
    summary:
      en: >-
        The Cinder volume cannot be attached because the OpenStack instance has reached its disk
        limit.
      ja: OpenStack のインスタンスがディスク数の上限に達したため、Cinder のボリュームをアタッチできません。
    fix:
      en: Cordon the node, delete the pod so that it moves, and then uncordon the node.
      ja: ノードを cordon し、Pod を削除して別のノードに移してから、uncordon します。
      by_hand: [stop-pods]
    then:
      - en: >-
          In cloud.conf, set node-volume-attach-limit under [BlockStorage] to the limit in the
          message minus the instance's own disks, and restart the node plugin.
        ja: cloud.conf の [BlockStorage] の node-volume-attach-limit を、メッセージの上限からインスタンス自身のディスク数を引いた値にして、ノードプラグインを再起動します。
        risky: true
    risk:
      en: A deleted pod is not recreated unless it has a controller.
      ja: コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/rackerlabs/spot/issues/210
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/docs/cinder-csi-plugin/using-cinder-csi-plugin.md
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        [ControllerPublishVolume] Attach Volume failed with error {"forbidden": {"code": 403,
        "message": "The maximum allowed number of disk devices (16) to attach to a single instance
        has been exceeded."}}
    near_misses:
      - >-
        VolumeLimitExceeded: Maximum number of volumes allowed (10) exceeded for quota 'volumes'.
  - id: digitalocean-attach-limit
    driver: digitalocean
    title: cannot attach more than … volumes to a single Droplet
    persistence: unknown
    confidence: certain
    patterns:
      - 'cannot attach more volumes to the Droplet'
      - 'cannot attach more than * volumes to a single Droplet'
    summary:
      en: >-
        The DigitalOcean volume cannot be attached because the Droplet has reached its volume limit.
      ja: Droplet がボリューム数の上限に達したため、DigitalOcean のボリュームをアタッチできません。
    confirm:
      command: doctl compute volume list
      en: Count the volumes that are attached to the node's Droplet ID.
      ja: ノードの Droplet ID にアタッチされているボリュームを数えます。
    sources:
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
      - https://github.com/digitalocean/csi-digitalocean/issues/128
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc
        = cannot attach more than 7 volumes to a single Droplet
    near_misses:
      - >-
        volume limit has been reached. Please contact support
  - id: gce-pd-attach-limit
    driver: gce-pd
    title: Maximum … disks count should be less than or equal to
    persistence: unknown
    confidence: certain
    patterns:
      - 'disks count should be less than or equal to'
    summary:
      en: >-
        The Compute Engine disk cannot be attached because the VM has reached the disk limit of its
        machine type.
      ja: VM がマシンタイプのディスク数の上限に達したため、Compute Engine のディスクをアタッチできません。
    confirm:
      command: kubectl get csinode NODE_NAME -o yaml
      en: >-
        Compare allocatable.count for pd.csi.storage.gke.io with the limit in the message, minus one
        for the boot disk.
      ja: pd.csi.storage.gke.io の allocatable.count を、メッセージの上限からブートディスクの 1 を引いた数と比べます。
    sources:
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1819
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = InvalidArgument desc =
        Failed to Attach: operation operation-1 failed (UNSUPPORTED_OPERATION): Maximum
        hyperdisk-balanced disks count should be less than or equal to [16], Requested : [17]
    near_misses:
      - >-
        Disk size cannot be smaller than 4 GB for disk type hyperdisk-balanced.
  - id: hetzner-attach-limit
    driver: hetzner
    title: max number of attachments per server reached
    persistence: unknown
    confidence: certain
    patterns:
      - 'max number of attachments per server reached'
    summary:
      en: >-
        The Hetzner Cloud volume cannot be attached because the server already has the maximum of 16
        volumes.
      ja: サーバーにすでに上限の 16 個のボリュームがあるため、Hetzner Cloud のボリュームをアタッチできません。
    confirm:
      command: hcloud server describe NODE_NAME
      en: Check whether the Volumes section lists 16 volumes.
      ja: Volumes に 16 個のボリュームが表示されることを確認します。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/240
      - https://github.com/hetznercloud/csi-driver/issues/499
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volumes/service.go
    examples:
      - >-
        rpc error: code = ResourceExhausted desc = failed to publish volume: max number of
        attachments per server reached
    near_misses:
      - >-
        failed to publish volume: volume is attached
  - id: linode-attach-limit
    driver: linode
    title: max number of volumes (…) already attached to instance
    persistence: unknown
    confidence: certain
    patterns:
      - 'max number of volumes*already attached to instance'
    summary:
      en: >-
        The Linode volume cannot be attached because the instance has reached its limit of disks and
        volumes.
      ja: インスタンスがディスクとボリュームの数の上限に達したため、Linode のボリュームをアタッチできません。
    confirm:
      command: linode-cli volumes list
      en: Count the volumes that are attached to the node's Linode ID.
      ja: ノードの Linode ID にアタッチされているボリュームを数えます。
    sources:
      - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/internal/driver/errors.go
      - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/docs/deployment.md
      - https://github.com/linode/linode-blockstorage-csi-driver/pull/184
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc
        = max number of volumes (7) already attached to instance
    near_misses:
      - >-
        volume 1234 is already attached to linode 5678
  - id: vsphere-attach-limit
    driver: vsphere
    title: Failed to attach disk because missing SCSI controller
    persistence: unknown
    confidence: likely
    patterns:
      - 'Failed to attach disk because missing SCSI controller'
      - 'number of SCSI controller reached limit'
    summary:
      en: >-
        The vSphere volume cannot be attached, likely because the node's VM has no free slot on a
        SCSI controller.
      ja: vSphere のボリュームをアタッチできません。ノードの VM の SCSI コントローラーに空きスロットがない可能性があります。
    confirm:
      command: kubectl get volumeattachment
      en: >-
        Count the attachments on the pod's node, and check the VM's disks and SCSI controllers in
        vCenter.
      ja: Pod のノードのアタッチ数を数え、vCenter で VM のディスクと SCSI コントローラーを確認します。
    fix:
      en: Cordon the node, delete the pod so that it moves, and then uncordon the node.
      ja: ノードを cordon し、Pod を削除して別のノードに移してから、uncordon します。
      by_hand: [stop-pods]
    then:
      - en: >-
          Set MAX_VOLUMES_PER_NODE in the vsphere-csi-node DaemonSet to 59, or less if the VMs have
          other disks.
        ja: vsphere-csi-node DaemonSet の MAX_VOLUMES_PER_NODE を 59 にします。VM にほかのディスクがあれば、その分を減らします。
        risky: true
    risk:
      en: A deleted pod is not recreated unless it has a controller.
      ja: コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/468
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/pull/847
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/pull/1331
    examples:
      - >-
        CNS: Failed to attach disk because missing SCSI controller
    near_misses:
      - >-
        Adding a PVSCSI controller
