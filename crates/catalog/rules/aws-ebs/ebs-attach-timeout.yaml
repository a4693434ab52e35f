operation: attach
persistence: unknown
confidence: generic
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
explanation:
  en: >-
    Since Kubernetes 1.23, existing in-tree volumes also need the CSI controller. It may be missing,
    lack credentials, be unable to reach EC2, or be throttled. An instance without free attachment
    slots also leaves volumes in the attaching state.
  ja: Kubernetes 1.23 以降は、既存の in-tree ボリュームにも CSI コントローラーが必要です。未インストール、認証情報の不足、EC2 に到達できないこと、スロットリングが考えられます。インスタンスのアタッチ枠に空きがない場合も、ボリュームは attaching 状態のままになります。
confirm:
  command: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
  en: >-
    Check the controller's log for errors about the volume ID. If no pods are found, the driver is
    missing.
  ja: Pod がなければドライバーがありません。Pod があれば、そのボリューム ID のエラーを探します。
fix:
  en: >-
    Install or restore ebs-csi-controller, give ebs-csi-controller-sa a role with
    AmazonEBSCSIDriverPolicy, and allow HTTPS to the EC2 API. If only one node is affected, cordon
    it and restart the pod so that it moves to another node in the same zone. Reserve attachment
    slots with the driver's Helm value node.reservedVolumeAttachments, then uncordon the node.
  ja: ebs-csi-controller をインストールまたは復旧し、ebs-csi-controller-sa に AmazonEBSCSIDriverPolicy を持つロールを割り当て、EC2 API への HTTPS を許可する。1 つのノードだけで起きる場合は、そのノードを cordon して同じゾーンの別のノードで Pod を再起動し、ドライバーの Helm の値 node.reservedVolumeAttachments でアタッチ枠を予約します。その後、ノードを uncordon します。
risk:
  en: >-
    Cordoning a node stops new pods from being scheduled on it. If you delete a pod that has no
    controller, it is not recreated.
  ja: cordon したノードには新しい Pod がスケジュールされません。コントローラーのない Pod は再作成されません。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/795
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/292
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : timed out waiting for external-attacher of
    ebs.csi.aws.com CSI driver to attach volume vol-0abc
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": RequestCanceled: request context canceled
near_misses:
  - >-
    timed out waiting for external-attacher of efs.csi.aws.com CSI driver to attach volume fs-0abc
