title: timed out waiting for external-attacher
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'timed out waiting for external-attacher'
  - 'attachdetachment timeout for volume'
  - 'attachment timeout for volume'
  - 'AttachVolume.Attach failed*DeadlineExceeded'
  - 'failed to attach: rpc error: code = DeadlineExceeded'
  - 'failed to detach: rpc error: code = DeadlineExceeded'
  - 'DeadlineExceeded desc = Failed to detach volume'
summary:
  en: >-
    The attach or detach timed out, likely because the CSI controller plugin is down or cannot
    complete the request.
  ja: アタッチまたはデタッチがタイムアウトしました。CSI コントローラープラグインが停止しているか、要求を完了できない可能性があります。
explanation:
  en: >-
    The csi-attacher sidecar must mark the VolumeAttachment as attached. The sidecar may not be
    running, may lack RBAC permissions, or may be waiting for the storage API. A driver that does
    not require attachment also times out if its CSIDriver object is missing.
  ja: csi-attacher サイドカーが VolumeAttachment をアタッチ済みにする必要があります。サイドカーの停止、RBAC の権限不足、ストレージ API の応答待ちが考えられます。アタッチが不要なドライバーでも、CSIDriver オブジェクトがないとタイムアウトします。
confirm:
  command: kubectl describe volumeattachment
  en: >-
    Check the Attach Error or Detach Error field for the reason that the driver reported. If neither
    is set, the csi-attacher sidecar has probably not processed the request.
  ja: Attach Error または Detach Error で、ドライバーが報告した理由を確認します。どちらもない場合は、csi-attacher サイドカーが要求を処理していない可能性があります。
fix:
  en: >-
    Fix any error in the log of the csi-attacher container in the driver's controller pod. If the
    log shows no activity, restart the controller's Deployment.
  ja: ドライバーのコントローラー Pod で、csi-attacher コンテナのログにあるエラーを解消します。ログに動きがなければ、コントローラーの Deployment を再起動します。
  command: kubectl rollout restart deployment/CONTROLLER_NAME -n DRIVER_NAMESPACE
then:
  - en: If the driver has no csi-attacher, apply the CSIDriver object that comes with it.
    ja: ドライバーに csi-attacher がない場合は、ドライバーに付属する CSIDriver オブジェクトを適用します。
lesson: volumes
sources:
  - https://github.com/scaleway/scaleway-csi/issues/39
  - https://github.com/linode/linode-blockstorage-csi-driver/issues/88
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-35f1" : timed out waiting for external-attacher of
    csi.example.com CSI driver to attach volume 757935
  - >-
    Error processing "csi-9f2c": failed to attach: rpc error: code = DeadlineExceeded desc = context
    deadline exceeded
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "data"
causes:
  - id: ebs-attach-timeout
    driver: aws-ebs
    title: timed out waiting for external-attacher of ebs.csi.aws.com CSI driver
    patterns:
      - 'external-attacher of ebs.csi.aws.com'
      - 'timeout for volume vol-0'
      - 'Could not attach volume "vol-*context canceled'
      - 'Could not attach volume "vol-*deadline exceeded'
      - 'Could not attach volume "vol-*timed out waiting'
      - 'AttachVolume.Attach failed*code = DeadlineExceeded'
    context:
      - 'ebs.csi.aws.com'
      - 'ebs.csi.eks.amazonaws.com'
      - 'aws-ebs'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'StorageClass "gp2'
      - 'StorageClass "gp3'
      - 'StorageClass "ebs'
      - 'volume "vol-0'
      - 'volume vol-0'
    summary:
      en: >-
        The EBS attach timed out, likely because the EBS CSI controller is not running or cannot
        complete its EC2 calls.
      ja: EBS のアタッチがタイムアウトしました。EBS CSI コントローラーが動作していないか、EC2 の呼び出しを完了できない可能性があります。
    confirm:
      command: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
      en: >-
        Check the controller's log for errors about the volume ID. If no pods are found, the driver
        is missing.
      ja: Pod がなければドライバーがありません。Pod があれば、そのボリューム ID のエラーを探します。
    fix:
      en: >-
        If ebs-csi-controller is missing, install the EKS add-on. ROLE_ARN is an IAM role for
        ebs-csi-controller-sa with the driver's policy.
      ja: ebs-csi-controller がない場合は、EKS アドオンをインストールします。ROLE_ARN は、ドライバーのポリシーを付けた ebs-csi-controller-sa 用の IAM ロールです。
      command: aws eks create-addon --cluster-name CLUSTER_NAME --addon-name aws-ebs-csi-driver --service-account-role-arn ROLE_ARN
    then:
      - en: >-
          If it is running, check its role and its access to the EC2 API. If only one node is
          affected, move the pod to another.
        ja: 動いている場合は、ロールと EC2 API への接続を確認します。1 台のノードだけで起きる場合は、Pod を別のノードに移します。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/795
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/292
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : timed out waiting for external-attacher
        of ebs.csi.aws.com CSI driver to attach volume vol-0abc
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could
        not attach volume "vol-0abc" to node "i-0def": RequestCanceled: request context canceled
    near_misses:
      - >-
        timed out waiting for external-attacher of efs.csi.aws.com CSI driver to attach volume
        fs-0abc
  - id: azure-disk-attach-timeout
    driver: azure-disk
    title: Attach timeout for volume /subscriptions/…/Microsoft.Compute/disks
    patterns:
      - 'timeout for volume /subscriptions/'
      - 'timed out waiting for external-attacher of disk.csi.azure.com'
      - 'attach failed for volume*deadline exceeded'
    context:
      - 'disk.csi.azure.com'
      - 'kubernetes.io/azure-disk'
      - 'Microsoft.Compute/disks'
      - 'azuredisk'
      - 'managed-csi'
      - 'managed-premium'
      - 'compute.DisksClient'
    summary:
      en: >-
        Attaching the Azure Disk timed out, likely because Azure is slow to update the node's VM or
        is throttling requests.
      ja: Azure Disk のアタッチがタイムアウトしました。Azure での VM の更新が遅いか、リクエストがスロットリングされている可能性があります。
    confirm:
      command: kubectl describe volumeattachment | grep -A3 'Attach Error'
      en: >-
        Check the VolumeAttachment for an attach error, which is Azure's own message. If the command
        prints nothing, the attach operation is still running or never started.
      ja: アタッチエラーがあれば、それが Azure からのメッセージです。出力がなければ、アタッチは実行中か、開始されていません。
    fix:
      en: >-
        Wait a few minutes. If the timeout persists, fix the error in the VolumeAttachment or the
        Azure activity log.
      ja: 数分待ちます。タイムアウトが続く場合は、VolumeAttachment か Azure のアクティビティログにあるエラーを解消します。
    then:
      - en: If the node's VM is in the Failed state, drain the node and update the instance.
        ja: ノードの VM が Failed 状態の場合は、ノードを drain してからインスタンスを更新します。
        by_hand: [drain-node]
        risky: true
        command: az vmss update-instances -g NODE_RESOURCE_GROUP -n SCALE_SET --instance-ids INSTANCE_ID
    risk:
      en: Updating an instance can restart or reimage it, which erases node-local data.
      ja: インスタンスを更新すると、再起動や再イメージ化が行われ、ノードのローカルデータが消えることがあります。
    sources:
      - https://github.com/Azure/AKS/issues/2979
      - https://github.com/Azure/AKS/issues/2797
      - https://github.com/kubernetes-sigs/cloud-provider-azure/issues/1742
      - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/16edcd96fdb14ca37ba40e5d89d494240df44777/support/azure/azure-kubernetes/availability-performance/cluster-node-virtual-machine-failed-state.md
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : Attach timeout for volume
        /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : timed out waiting for external-attacher
        of disk.csi.azure.com CSI driver to attach volume
        /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c
    near_misses:
      - >-
        AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com
  - id: longhorn-attach-timeout
    driver: longhorn
    title: DeadlineExceeded desc = volume … failed to attach to node
    patterns:
      - 'failed to attach to node*with attachmentID'
      - 'DeadlineExceeded desc = volume pvc-*failed to attach to node'
      - 'Aborted desc = The volume pvc-* is attaching'
      - 'denied { dac_override } for*comm="iscsiadm"'
      - 'Failed to init frontend: device'
      - 'Failed to startup frontend'
    unless:
      - 'volume share to be available'
      - 'attached to different node'
    summary:
      en: >-
        Longhorn did not attach the volume in time, likely because its engine cannot start on the
        node or cannot reach the replicas.
      ja: Longhorn がボリュームを時間内にアタッチできませんでした。ノードでエンジンを起動できないか、エンジンがレプリカに接続できない可能性があります。
    confirm:
      command: kubectl logs -n longhorn-system -l longhorn.io/component=instance-manager --prefix --tail=100
      en: >-
        Look for lines with the volume's name, especially iscsiadm errors and failed connections to
        replicas.
      ja: ボリューム名を含む行、特に iscsiadm のエラーとレプリカへの接続の失敗を探します。
    fix:
      en: >-
        As root on the node, start iscsid. If SELinux denies iscsiadm, allow dac_override for
        iscsid_t on every node, as Longhorn's knowledge base describes. Also check pod traffic
        between nodes.
      ja: ノードで root として iscsid を起動します。SELinux が iscsiadm を拒否している場合は、Longhorn のナレッジベースに従い、すべてのノードで iscsid_t に dac_override を許可します。ノード間の Pod の通信も確認します。
      command: systemctl enable --now iscsid
    then:
      - en: If the attach still fails, scale the workload to zero.
        ja: それでもアタッチに失敗する場合は、ワークロードを 0 にスケールします。
        action: stop-workload
      - en: When the PV's VolumeAttachment is gone, scale back to the previous number of replicas.
        ja: PV の VolumeAttachment が消えたら、元のレプリカ数に戻します。
        action: start-workload
    risk:
      en: Scaling to zero stops every replica.
      ja: 0 にスケールすると、すべてのレプリカが停止します。
    sources:
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-attachment-fails-due-to-selinux-denials.md
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-iscsiadm-no-route-to-host.md
      - https://github.com/longhorn/longhorn/issues/10452
      - https://github.com/longhorn/longhorn/issues/1146
      - https://github.com/longhorn/longhorn/issues/7313
      - https://github.com/longhorn/longhorn/issues/2101
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volumes-stuck-in-attach-detach-loop-when-using-longhorn-on-okd.md
      - https://github.com/longhorn/longhorn/issues/2533
      - https://github.com/longhorn/longhorn/issues/4959
      - https://github.com/longhorn/longhorn/issues/13420
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-a61c" : rpc error: code = DeadlineExceeded desc =
        volume pvc-a61c failed to attach to node worker-1 with attachmentID csi-7d35aaa5
      - >-
        AttachVolume.Attach failed for volume "pvc-e6d9" : rpc error: code = Aborted desc = The
        volume pvc-e6d9 is attaching
      - >-
        level=error msg="Failed to init frontend: device pvc-3d4d
      - >-
        level=error msg="Failed to startup frontend" error="timeout executing: /usr/bin/nsenter
        [nsenter --mount=... --net=... iscsiadm -m node -T iqn.2019-10.io.longhorn:pvc-1 -p
        10.244.202.57 --login]"
    near_misses:
      - >-
        volume pvc-4d77 failed to attach to node worker-3 with attachmentID csi-6c59: Waiting for
        volume share to be available
