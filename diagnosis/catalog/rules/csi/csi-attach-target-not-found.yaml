title: 'AttachVolume.Attach failed for volume … rpc error: code = NotFound'
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'Attach failed*code = NotFound'
  - 'Attach failed*Can''t find volume['
  - 'Attach failed*404 Not Found'
  - 'Attach failed*Resource not found'
  - 'Attach failed*could not be found'
  - 'ControllerPublishVolume*code = NotFound'
summary:
  en: >-
    The attach failed, likely because the storage system cannot find the backing volume or the
    node's instance.
  ja: ストレージシステムがボリュームの実体またはノードのインスタンスを見つけられないため、アタッチに失敗した可能性があります。
explanation:
  en: >-
    The volume may have been deleted outside Kubernetes, or the PV's volumeHandle may be wrong. The
    driver may be configured for another region, project or account. If the error names the node,
    that node was replaced or is not registered with the storage system.
  ja: ボリュームが Kubernetes の外で削除されたか、PV の volumeHandle が誤っていることが考えられます。ドライバーが別のリージョン、プロジェクト、アカウント向けに設定されている場合もあります。エラーがノードを指している場合は、ノードが置き換えられたか、ストレージシステムに登録されていません。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    In the storage system's console, check whether the PV's VolumeHandle and the node in the error
    exist.
  ja: VolumeHandle とエラーにあるノードを、ストレージシステムのコンソールで検索します。
fix:
  en: >-
    If both the volume and the node exist, correct the driver's region or account. If the node is
    unknown, get the driver's pods running on it so that it is registered. If the volume is gone,
    restore a snapshot or backup to a new PVC.
  ja: 両方とも存在する場合は、ドライバーのリージョンやアカウントを修正します。ノードが不明な場合は、そのノードでドライバーの Pod を起動して登録させます。ボリュームがなくなっている場合は、スナップショットかバックアップを新しい PVC に復元します。
risk:
  en: >-
    A restored snapshot lacks later writes. Keep the old PVC and PV until you are sure that the
    volume is gone.
  ja: スナップショットから復元すると、それ以降の書き込みは失われます。ボリュームがないと確認できるまで、古い PVC と PV は残してください。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/huaweicloud/huaweicloud-csi-driver/issues/78
  - https://github.com/longhorn/longhorn/issues/3758
  - https://github.com/SynologyOpenSource/synology-csi/blob/280790021bf8815232132a19e13795c5d13af677/pkg/dsm/service/dsm.go
  - https://github.com/dell/csm/issues/1809
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = NotFound desc = Error, ECS
    instance 0219e192 does not exist
  - >-
    /csi.v1.Controller/ControllerPublishVolume: REP 71361: rpc error: code = NotFound desc = host
    with k8s node ID 'csi-node-908b' not found
near_misses:
  - >-
    rpc error: code = NotFound desc = an error occurred when try to find container
causes:
  - id: ebs-instance-not-found
    driver: aws-ebs
    title: code = NotFound desc = Instance "i-…" not found
    confidence: likely
    patterns:
      - 'code = NotFound desc = Instance "i-*" not found'
      - 'error finding instance*instance not found'
      - 'error finding instance*no instances found for name'
      - 'Could not attach volume*InvalidInstanceID.NotFound'
      - 'provision volume*no instances returned'
    context:
      - 'AttachVolume'
      - 'Error attaching'
      - 'attach volume'
      - 'vol-'
      - 'ebs.csi.aws.com'
      - 'aws-ebs'
      - 'Instance "i-'
      - 'no instances returned'
    unless:
      - 'Detach'
    summary:
      en: >-
        The EBS operation failed, likely because the node's EC2 instance is gone or is looked up by
        the wrong name, tag or region.
      ja: EBS の操作に失敗しました。ノードの EC2 インスタンスが存在しないか、誤った名前、タグ、リージョンで検索されている可能性があります。
    confirm:
      command: kubectl describe node NODE_NAME
      en: Compare the node's name and ProviderID with the instance's private DNS name and ID in EC2.
      ja: ノードの名前と ProviderID を、EC2 のインスタンスのプライベート DNS 名および ID と比べます。
    fix:
      en: >-
        If the instance is gone, let the pod move to another node. Otherwise, configure the CSI
        controller to use the nodes' region and account.
      ja: インスタンスがなくなっている場合は、Pod が別のノードに移るのを待ちます。そうでなければ、CSI コントローラーがノードと同じリージョンとアカウントを使うように設定します。
    then:
      - en: >-
          The in-tree plugin, removed in Kubernetes 1.27, also needs the EC2 private DNS name as the
          node name, and the instance tag kubernetes.io/cluster/CLUSTER_ID.
        ja: Kubernetes 1.27 で削除された in-tree プラグインでは、ノード名を EC2 のプライベート DNS 名にし、インスタンスにタグ kubernetes.io/cluster/CLUSTER_ID を付ける必要もあります。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/611
      - https://github.com/kubernetes/kubernetes/issues/21976
      - https://github.com/kubernetes/kubernetes/issues/77920
      - https://github.com/kubernetes/kubernetes/pull/21992
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
      - https://github.com/kubernetes/legacy-cloud-providers/blob/v0.20.0/aws/aws.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "data" : rpc error: code = NotFound desc = Instance
        "i-0def" not found
      - >-
        AttachVolume.Attach failed for volume "data": error finding instance
        ip-10-0-1-2.ec2.internal: "instance not found"
      - >-
        Failed to provision volume with StorageClass "gp2": no instances returned
    near_misses:
      - >-
        failed to get instance metadata for node worker-1: instance not found
  - id: azure-disk-instance-not-found
    driver: azure-disk
    title: failed to get azure instance id for node … (instance not found)
    confidence: likely
    patterns:
      - 'failed to get azure instance id for node*instance not found'
      - 'failed to get azure instance id for node*not a vmss instance'
    summary:
      en: >-
        The Azure Disk driver cannot find the node's VM, likely because the cloud config is wrong or
        the VM was deleted.
      ja: Azure Disk のドライバーがノードの VM を見つけられません。クラウド設定が誤っているか、VM が削除された可能性があります。
    confirm:
      command: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: >-
        Check that the node exists, and that its provider ID names an existing VM in the configured
        resource group.
      ja: ノードが存在し、そのプロバイダー ID が設定されたリソースグループの既存の VM を指しているかを確認します。
    fix:
      en: >-
        Set resourceGroup and vmType (vmss or standard) in azure.json to match the nodes, and
        restart the driver's controller. If the VM is gone, let the pod move to another node.
      ja: azure.json の resourceGroup と vmType(vmss または standard)をノードに合わせ、ドライバーのコントローラーを再起動します。VM が存在しない場合は、Pod を別のノードに移します。
    risk:
      en: >-
        Setting a wrong value in azure.json can make the cloud controller manager, which often reads
        the same file, treat VMs as deleted and remove their Node objects.
      ja: クラウドコントローラーマネージャーも同じ azure.json を読むことがよくあります。値を誤ると、VM が存在しないとみなされ、Node オブジェクトが削除されることがあります。
    sources:
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/249
      - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = failed
        to get azure instance id for node "vm0" (instance not found)
    near_misses:
      - >-
        failed to get azure instance id for node "vm0" (azure.BearerAuthorizer#WithAuthorization:
        Failed to refresh the Token)
  - id: cinder-volume-or-instance-not-found
    driver: cinder
    title: '[ControllerPublishVolume] Volume … not found'
    confidence: likely
    patterns:
      - '[ControllerPublishVolume] Volume * not found'
      - '[ControllerPublishVolume] Instance * not found'
      - 'ControllerPublishVolume Volume not found'
      - 'ControllerPublishVolume Instance not found'
    unless:
      - 'failed with error'
    summary:
      en: >-
        The Cinder volume cannot be attached, likely because the volume or the instance was deleted
        or is in another project or region.
      ja: Cinder のボリュームをアタッチできません。ボリュームまたはインスタンスが削除されたか、別のプロジェクトやリージョンにある可能性があります。
    confirm:
      command: openstack volume show VOLUME_ID
      en: >-
        Using the driver's credentials, check whether the volume exists. Use the ID in the message
        (VOLUME_ID). For an instance, run openstack server show instead.
      ja: ドライバーの認証情報とメッセージの ID を使います。インスタンスの場合は openstack server show を使います。
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/controllerserver.go
      - https://github.com/kubernetes/cloud-provider-openstack/issues/859
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc =
        [ControllerPublishVolume] Volume 762bf306 not found
    near_misses:
      - >-
        ControllerPublishVolume 762bf306 on 69283384 is successful
  - id: hetzner-server-not-found
    driver: hetzner
    title: 'failed to publish volume: server not found'
    confidence: likely
    patterns:
      - 'failed to publish volume: server not found'
      - 'server to attach volume to not found'
    summary:
      en: >-
        The Hetzner Cloud volume cannot be attached, likely because the node's server was replaced
        or is in another project.
      ja: Hetzner Cloud のボリュームをアタッチできません。ノードのサーバーが入れ替えられたか、別のプロジェクトにある可能性があります。
    confirm:
      command: hcloud server list
      en: Check whether the node's server is listed. Run the command with the driver's API token.
      ja: ノードのサーバーが表示されるか確認します。ドライバーの API トークンで実行してください。
    fix:
      en: >-
        If the server is not listed, give the driver an API token from the project that contains it.
        If the server was replaced, restart the node plugin on that node to register the new server
        ID.
      ja: サーバーが表示されない場合は、そのサーバーのあるプロジェクトの API トークンをドライバーに設定します。サーバーを入れ替えた場合は、そのノードのノードプラグインを再起動して新しい ID を登録させます。
    sources:
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volsrv/volume.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = failed
        to publish volume: server not found
    near_misses:
      - >-
        failed to publish volume: volume not found
  - id: hetzner-volume-or-server-not-found
    driver: hetzner
    title: 'failed to publish volume: volume not found'
    confidence: likely
    patterns:
      - 'failed to publish volume: volume not found'
      - 'volume to attach not found'
    summary:
      en: >-
        The Hetzner Cloud volume cannot be attached, likely because it was deleted or is in another
        project.
      ja: Hetzner Cloud のボリュームをアタッチできません。ボリュームが削除されたか、別のプロジェクトにある可能性があります。
    confirm:
      command: hcloud volume list
      en: >-
        Check whether the PV's volumeHandle appears in the ID column. Run the command with the
        driver's API token.
      ja: PV の volumeHandle が ID 列にあるか確認します。ドライバーの API トークンで実行してください。
    fix:
      en: >-
        If the volume is listed with a different ID, recreate the PV with that ID as its
        volumeHandle. If the driver's API token belongs to the wrong project, replace it with one
        from the project that contains the volume and the servers. If the volume was deleted,
        restore its data from a backup.
      ja: ボリュームが別の ID で表示される場合は、その ID を volumeHandle に指定して PV を再作成します。ドライバーの API トークンのプロジェクトが誤っている場合は、ボリュームとサーバーのあるプロジェクトのものに置き換えます。ボリュームが削除されていた場合は、バックアップからデータを復元します。
      by_hand: [recreate-pv]
    risk:
      en: >-
        Before you recreate the PV or its PVC, set the PV's reclaim policy to Retain, or the data
        can be deleted.
      ja: PV や PVC を再作成する前に、PV の回収ポリシーを Retain にしてください。そうしないとデータが削除されることがあります。
    sources:
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volsrv/volume.go
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = failed
        to publish volume: volume not found
    near_misses:
      - >-
        msg="volume to detach not found"
