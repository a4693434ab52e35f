title: volume … already attached to another node
operation: attach
persistence: unknown
confidence: generic
fault: in-use-elsewhere
patterns:
  - 'Attach failed*already attached'
  - 'Attach failed*attached to another'
  - 'Attach failed*published to another'
  - 'failed to attach: rpc error*already attached'
  - 'failed to attach: rpc error*attached to another'
  - 'Node to be attached * is different from previous spec'
unless:
  - 'Multi-Attach'
  - 'attached to this volume'
overrides:
  - csi-backend-server-error
  - csi-resource-busy
  - csi-attach-timeout
summary:
  en: >-
    The attach failed, likely because the storage system still has the volume attached to another
    node.
  ja: ストレージシステム上でボリュームがまだ別のノードにアタッチされているため、アタッチに失敗した可能性があります。
explanation:
  en: >-
    The error clears by itself if the previous pod is still stopping. It persists if the old node is
    down, its detach failed, or the volume was attached outside Kubernetes. A stale attachment can
    remain in the storage system without a VolumeAttachment.
  ja: 以前の Pod が終了中であれば自然に解消します。古いノードが停止している場合、デタッチに失敗した場合、Kubernetes の外でアタッチされた場合は続きます。VolumeAttachment がなくても、ストレージシステムに古いアタッチが残っていることがあります。
confirm:
  command: kubectl get volumeattachment
  en: >-
    Check which nodes are listed for the PV, and compare them with the attachment in the storage
    system's console.
  ja: PV のノードを、ストレージシステムのコンソールにあるアタッチ先と比べます。
fix:
  en: Stop any pod that uses the volume on the other node, and wait a few minutes.
  ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
then:
  - en: If it stays attached, take a snapshot, and detach the volume in the storage system.
    ja: アタッチが残る場合は、スナップショットを取ってから、ストレージシステムでボリュームをデタッチします。
    risky: true
risk:
  en: >-
    Detaching a mounted volume can corrupt it. First make sure that the other machine has unmounted
    it or is off.
  ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
lesson: node-failure
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/controller.go
  - https://github.com/hetznercloud/csi-driver/issues/41
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
  - https://github.com/longhorn/longhorn/issues/569
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = FailedPrecondition desc =
    volume 7c1d already attached to another node 52be
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Status [500
    Internal Server Error]. Node to be attached worker-2 is different from previous spec worker-1
near_misses:
  - >-
    Multi-Attach error for volume "pvc-3f1a" Volume is already exclusively attached to one node
causes:
  - id: ebs-volume-in-use
    driver: aws-ebs
    title: 'VolumeInUse: vol-… is already attached to an instance'
    confidence: certain
    patterns:
      - 'VolumeInUse:'
      - 'api error VolumeInUse'
      - 'attach*VolumeInUse'
      - 'vol-*is already attached to an instance'
    context:
      - 'vol-'
      - 'EBS volume'
      - 'ebs.csi.'
      - 'aws-ebs'
      - 'EC2:'
    unless:
      - 'DeleteVolume'
      - 'delete volume'
      - 'deleting EBS volume'
    summary:
      en: The EBS volume cannot be attached because it is still attached to an EC2 instance.
      ja: EBS ボリュームがまだ EC2 インスタンスにアタッチされているため、アタッチできません。
    confirm:
      command: aws ec2 describe-volumes --volume-ids VOLUME_ID
      en: >-
        Check Attachments to see which instance the volume is attached to. Use the volume ID in the
        message (VOLUME_ID).
      ja: メッセージの vol- で始まる ID を指定します。Attachments にアタッチ先のインスタンスが表示されます。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: If it stays attached, take a snapshot of the volume in the message (VOLUME_ID).
        ja: アタッチが残る場合は、スナップショットを取ります。メッセージにある ID(VOLUME_ID)を指定します。
        command: aws ec2 create-snapshot --volume-id VOLUME_ID
      - en: >-
          Detach it from OTHER_INSTANCE_ID, the old instance that aws ec2 describe-volumes shows
          under Attachments.
        ja: aws ec2 describe-volumes の Attachments に表示される古いインスタンス OTHER_INSTANCE_ID からデタッチします。
        risky: true
        command: aws ec2 detach-volume --volume-id VOLUME_ID --instance-id OTHER_INSTANCE_ID
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/kubernetes/kubernetes/issues/45726
      - https://github.com/kubernetes/kubernetes/issues/47959
      - https://github.com/kubernetes/kubernetes/issues/15073
      - https://docs.aws.amazon.com/cli/v1/reference/ec2/detach-volume.html
    examples:
      - >-
        Error attaching EBS volume "vol-0abc" to instance "i-0def": VolumeInUse: vol-0abc is already
        attached to an instance
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could
        not attach volume "vol-0abc" to node "i-0def": VolumeInUse
    near_misses:
      - >-
        Volume has not yet been added to the list of VolumesInUse in the node's volume status
      - >-
        failed to attach disk 42: VolumeInUse: the disk is busy
  - id: azure-disk-attached-elsewhere
    driver: azure-disk
    title: disk(…) already attached to node(…), could not be attached to node
    confidence: certain
    patterns:
      - 'already attached to node('
      - 'cannot be attached as the disk is already owned by VM'
    unless:
      - 'could not be deleted'
    summary:
      en: The Azure Disk could not be attached because it is still attached to another VM.
      ja: Azure Disk をアタッチできません。別の VM にアタッチされたままです。
    confirm:
      command: az disk show --ids DISK_ID --query managedBy
      en: >-
        Check which VM the disk is attached to. Use the PV's volumeHandle or diskURI (DISK_ID).
      ja: PV の volumeHandle または diskURI(DISK_ID)を指定します。出力されるのが、ディスクを保持している VM です。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: >-
          If it stays attached, take a snapshot, and detach it. Use az vmss disk detach with
          --instance-id for a scale set instance, or az vm disk detach for a VM.
        ja: アタッチが残る場合は、スナップショットを取ってからデタッチします。スケールセットのインスタンスでは --instance-id を付けた az vmss disk detach を、VM では az vm disk detach を使います。
        risky: true
    values:
      DISK_ID: 'disk(*) already attached to node'
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
      - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
      - https://github.com/kubernetes/kubernetes/issues/46421
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" :
        disk(/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c)
        already attached to node(aks-pool-1-vmss_0), could not be attached to
        node(aks-pool-1-vmss000001)
    near_misses:
      - >-
        Attach operation is successful. volume pvc-1f0c is already attached to node aks-pool-1 at
        lun 0.
      - >-
        Code="ConflictingUserInput" Message="Disk encryption cannot be enabled."
  - id: cinder-in-use-elsewhere
    driver: cinder
    title: disk … is attached to a different instance
    confidence: certain
    patterns:
      - 'disk*is attached to a different instance'
      - 'status must be ''available''. Currently in ''in-use'''
      - 'status must be available*current status is in-use'
    summary:
      en: >-
        The Cinder volume cannot be attached because OpenStack still records it as attached to an
        instance.
      ja: OpenStack 上でインスタンスにアタッチされたままになっているため、Cinder のボリュームをアタッチできません。
    confirm:
      command: openstack volume show VOLUME_ID
      en: >-
        Check the attachments field to see which server holds the volume. Use the ID in the message
        (VOLUME_ID).
      ja: メッセージにある ID(VOLUME_ID)を指定します。attachments に、ボリュームを保持しているサーバーが表示されます。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: If it stays attached, take a snapshot with the force option, and detach it.
        ja: アタッチが残る場合は、force オプションでスナップショットを取ってからデタッチします。
        risky: true
        command: openstack server remove volume OTHER_SERVER_ID VOLUME_ID
    values:
      OTHER_SERVER_ID: 'is attached to a different instance (*)'
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/kubernetes/kubernetes/issues/57497
      - https://github.com/kubernetes/kubernetes/issues/44536
      - https://github.com/kubernetes/cloud-provider-openstack/issues/737
      - https://github.com/openstack/python-openstackclient/blob/5b7da4b49fd4cbc69bdfd86438dcc14e9894219a/openstackclient/compute/v2/server.py
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : disk 4e41d530 is attached to a different
        instance (9454752c)
      - >-
        Invalid volume: Volume 4e41d530 status must be available or downloading to reserve, but the
        current status is in-use.
    near_misses:
      - >-
        Disk 4e41d530 is already attached to instance 9454752c
  - id: digitalocean-in-use-elsewhere
    driver: digitalocean
    title: volume … is attached to the wrong droplet
    confidence: certain
    patterns:
      - 'is attached to the wrong droplet'
    summary:
      en: >-
        The DigitalOcean volume cannot be attached because it is still attached to another Droplet.
      ja: DigitalOcean のボリュームが別の Droplet にアタッチされたままのため、アタッチできません。
    confirm:
      command: doctl compute droplet get DROPLET_ID
      en: >-
        Check whether the other Droplet is running and is a node of this cluster. Use the number in
        the message (DROPLET_ID).
      ja: メッセージにある数字(DROPLET_ID)を指定します。その Droplet が稼働中か、このクラスターのノードかを確認します。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: If it stays attached, take a snapshot, and detach it. Both IDs are in the message.
        ja: アタッチが残る場合は、スナップショットを取ってからデタッチします。どちらの ID もメッセージにあります。
        risky: true
        command: doctl compute volume-action detach VOLUME_ID DROPLET_ID
    values:
      DROPLET_ID: 'is attached to the wrong droplet (*)'
      VOLUME_ID: 'desc = volume "*" is attached to the wrong droplet'
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
      - https://docs.digitalocean.com/reference/doctl/reference/compute/volume-action/detach/
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = FailedPrecondition desc
        = volume "0468c53e" is attached to the wrong droplet (123456), detach the volume to fix it
    near_misses:
      - >-
        level=info msg="volume is already attached" droplet_id=123456
  - id: gce-pd-in-use-elsewhere
    driver: gce-pd
    title: 'RESOURCE_IN_USE_BY_ANOTHER_RESOURCE: The disk resource … is already being used by'
    confidence: certain
    patterns:
      - 'disk resource*is already being used by'
      - 'attach*RESOURCE_IN_USE_BY_ANOTHER_RESOURCE'
      - 'RESOURCE_IN_USE_BY_ANOTHER_RESOURCE*disk resource'
    unless:
      - 'Error creating instance'
      - 'VolumeFailedDelete'
      - 'Error deleting'
      - 'DeleteVolume'
      - 'failed to delete'
      - 'Delete disk error'
      - 'disks.delete'
    summary:
      en: The Compute Engine disk cannot be attached because it is still attached to another VM.
      ja: Compute Engine のディスクが別の VM にアタッチされたままのため、アタッチできません。
    confirm:
      command: kubectl get pods -A -o wide --field-selector spec.nodeName=OTHER_VM
      en: >-
        Look for a pod on the other VM that uses the same disk. Use the instance name at the end of
        the message (OTHER_VM).
      ja: メッセージの末尾にあるインスタンス(OTHER_VM)を指定します。同じディスクを使う Pod を探します。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: >-
          If it stays attached, take a snapshot, and detach it. The message names the disk, the VM
          and its zone. For a regional disk, add --disk-scope regional.
        ja: アタッチが残る場合は、スナップショットを取ってからデタッチします。ディスク、VM、VM のゾーンはメッセージにあります。リージョンディスクでは --disk-scope regional を追加します。
        risky: true
        command: gcloud compute instances detach-disk OTHER_VM --disk DISK_NAME --zone VM_ZONE
    values:
      DISK_NAME: "/disks/*' is already being used by"
      OTHER_VM: "/instances/*'"
      VM_ZONE: '/zones/*/disks/'
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/openshift/release/issues/7550
      - https://github.com/kubernetes/kubernetes/issues/48968
      - https://github.com/kubernetes/kubernetes/issues/14642
      - https://cloud.google.com/sdk/gcloud/reference/compute/instances/detach-disk
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : GCE 200 -
        RESOURCE_IN_USE_BY_ANOTHER_RESOURCE: The disk resource
        'projects/demo/zones/us-east1-c/disks/pvc-1f0c' is already being used by
        'projects/demo/zones/us-east1-c/instances/node-1'
    near_misses:
      - >-
        The network resource 'projects/demo/global/networks/vpc' is already being used by
        'projects/demo/global/firewalls/allow-ssh'
      - >-
        DeleteVolume failed: googleapi: Error 400: The disk resource
        'projects/demo/zones/us-east1-c/disks/pvc-1f0c' is already being used by
        'projects/demo/zones/us-east1-c/instances/node-1'
  - id: hetzner-in-use-elsewhere
    driver: hetzner
    title: 'failed to publish volume: volume is attached'
    confidence: certain
    patterns:
      - 'failed to publish volume: volume is attached'
    summary:
      en: >-
        The Hetzner Cloud volume cannot be attached because it is still attached to another server.
      ja: Hetzner Cloud のボリュームが別のサーバーにアタッチされたままのため、アタッチできません。
    confirm:
      command: hcloud volume list
      en: Find the volume by its PV name, and check which server it is attached to.
      ja: PV の名前でボリュームを探し、アタッチ先のサーバーを確認します。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: >-
          If it stays attached, detach it. This provider has no volume snapshots, so first copy the
          data if the other machine still runs. The command detaches it from any machine, so check
          the volume list again just before you run it.
        ja: アタッチが残る場合は、デタッチします。このプロバイダーにはボリュームのスナップショットがないため、相手のマシンが動いていれば先にデータをコピーします。このコマンドはアタッチ先を問わずデタッチするため、実行の直前にボリュームの一覧をもう一度確認します。
        risky: true
        command: hcloud volume detach VOLUME_ID
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/1155
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
      - https://github.com/hetznercloud/cli/blob/1255e9561567b72f85c2b2c6ca471cea6699ddbc/internal/cmd/volume/detach.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = FailedPrecondition desc
        = failed to publish volume: volume is attached
    near_misses:
      - >-
        failed to publish volume: server is locked
  - id: linode-in-use-elsewhere
    driver: linode
    title: volume … is already attached to linode
    confidence: certain
    patterns:
      - 'is already attached to linode'
    summary:
      en: The Linode volume cannot be attached because it is still attached to another Linode.
      ja: Linode のボリュームが別の Linode にアタッチされたままのため、アタッチできません。
    confirm:
      command: linode-cli volumes list
      en: Find the volume ID in the message, and check which Linode it is attached to.
      ja: メッセージにあるボリューム ID を探し、アタッチ先の Linode を確認します。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: >-
          If it stays attached, detach it. This provider has no volume snapshots, so first copy the
          data if the other machine still runs. The command detaches it from any machine, so check
          the volume list again just before you run it.
        ja: アタッチが残る場合は、デタッチします。このプロバイダーにはボリュームのスナップショットがないため、相手のマシンが動いていれば先にデータをコピーします。このコマンドはアタッチ先を問わずデタッチするため、実行の直前にボリュームの一覧をもう一度確認します。
        risky: true
        command: linode-cli volumes detach VOLUME_ID
    values:
      VOLUME_ID: 'desc = volume * is already attached to linode'
    risk:
      en: >-
        Detaching a mounted volume can corrupt it. First make sure that the other machine has
        unmounted it or is off.
      ja: マウント中のボリュームをデタッチすると、破損することがあります。先に、相手のマシンがアンマウント済みか停止済みであることを確認してください。
    sources:
      - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/internal/driver/errors.go
      - https://techdocs.akamai.com/linode-api/reference/post-detach-volume
      - https://github.com/linode/docs/blob/03cd38e3da0f13bd832a5a42c960c4b7a26d67a0/docs/products/storage/block-storage/guides/attach-and-detach/index.md
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = AlreadyExists desc =
        volume 1234 is already attached to linode 5678
    near_misses:
      - >-
        max number of volumes (7) already attached to instance
  - id: vsphere-in-use-elsewhere
    driver: vsphere
    title: The resource 'volume' is in use
    confidence: likely
    patterns:
      - 'resource ''volume'' is in use'
      - 'failed to attach cns volume*types.ResourceInUse'
      - 'attach*Failed to add disk ''scsi'
    unless:
      - 'failed to delete volume'
      - 'VolumeFailedDelete'
    summary:
      en: The vSphere volume is in use, likely because it is still attached to another VM.
      ja: vSphere のボリュームが使用中です。別の VM にアタッチされたままの可能性があります。
    confirm:
      command: kubectl get volumeattachments | grep PV_NAME
      en: >-
        Look for an attachment to another node. If there is none, find the VM under Container
        Volumes in vCenter.
      ja: 別のノードへのアタッチを探します。なければ、vCenter の「コンテナ ボリューム」で VM を調べます。
    fix:
      en: Stop any pod that uses the volume on the other node, and wait a few minutes.
      ja: 別のノードでボリュームを使っている Pod を停止し、数分待ちます。
    then:
      - en: >-
          If it stays attached, back it up, and detach it from the old VM in vCenter, keeping its
          files.
        ja: アタッチが残る場合は、バックアップを取ってから、vCenter でファイルを残したまま古い VM からデタッチします。
        risky: true
    risk:
      en: >-
        First make sure that the old VM is off or has unmounted the disk. "Delete files from
        datastore" destroys the volume.
      ja: 先に、古い VM が停止済みかアンマウント済みであることを確認してください。「データストアからファイルを削除」を選ぶと、ボリュームが失われます。
    sources:
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/320
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/359
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2506
      - https://github.com/kubernetes/kubernetes/issues/75738
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Failed
        to attach disk: "7feae4b8" with node: "vm-2" err The resource 'volume' is in use.
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : Failed to add disk 'scsi0:1'.
    near_misses:
      - >-
        VolumeFailedDelete failed to delete volume: "04639723", LocalizedMessage: "The resource
        'volume' is in use."
  - id: longhorn-attached-elsewhere
    driver: longhorn
    title: the volume is currently attached to different node
    confidence: certain
    patterns:
      - 'is currently attached to different node'
    summary:
      en: The Longhorn volume is still attached to another node.
      ja: Longhorn のボリュームが、まだ別のノードにアタッチされています。
    confirm:
      command: kubectl get volumeattachments.longhorn.io PV_NAME -n longhorn-system -o yaml
      en: >-
        Check which node each entry in spec.attachmentTickets names. The type csi-attacher indicates
        a pod, and longhorn-api indicates a manual attachment.
      ja: spec.attachmentTickets の各項目にノードが表示されます。type が csi-attacher なら Pod、longhorn-api なら手動のアタッチです。
    fix:
      en: >-
        Let the old pod or the backup finish. For a Deployment, stop the old pod before the new one
        starts.
      ja: 古い Pod やバックアップの終了を待ちます。Deployment では、古い Pod を止めてから新しい Pod を起動するようにします。
      by_hand: [stop-pods]
      yaml: |
        # Deployment
        spec:
          strategy:
            type: Recreate
            rollingUpdate: null
    then:
      - en: If the volume was attached manually, take a snapshot, and detach it in the Longhorn UI.
        ja: 手動でアタッチしたボリュームは、Longhorn UI でスナップショットを取ってからデタッチします。
    risk:
      en: >-
        Recreate causes downtime during each rollout. Detaching a mounted volume loses unwritten
        data.
      ja: Recreate ではロールアウトのたびに停止時間が生じます。マウント中のボリュームをデタッチすると、未書き込みのデータが失われます。
    sources:
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/volume_attachment_controller.go
      - https://github.com/longhorn/longhorn/issues/10452
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-cannot-attach-due-to-orphan-pending-node-id-or-longhorn-ui-ad-ticket.md
    examples:
      - >-
        rpc error: code = Internal desc = volume pvc-a61c failed to attach to node worker-1 with
        attachmentID csi-7d35: the volume is currently attached to different node worker-2
    near_misses:
      - >-
        volume pvc-45ce has been attached to worker-1
