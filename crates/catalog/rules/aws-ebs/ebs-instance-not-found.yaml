operation: attach
persistence: unknown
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
    The EBS operation failed, likely because the node's EC2 instance is gone or is looked up by the
    wrong name, tag or region.
  ja: EBS の操作に失敗しました。ノードの EC2 インスタンスが存在しないか、誤った名前、タグ、リージョンで検索されている可能性があります。
explanation:
  en: >-
    The in-tree plugin finds an instance by its private DNS name, so a custom hostname or DNS domain
    breaks the lookup. If the message says "No instances returned", no running instance has the
    cluster's tag. The CSI driver uses the instance ID, and searches only its own account and
    region.
  ja: in-tree プラグインはプライベート DNS 名でインスタンスを探すため、独自のホスト名や DNS ドメインでは見つけられません。"no instances returned" は、クラスターのタグを持つ実行中のインスタンスがないことを示します。CSI ドライバーはインスタンス ID を使い、自身のアカウントとリージョンだけを探します。
confirm:
  command: kubectl describe node NODE_NAME
  en: >-
    Compare the node's name and ProviderID with the instance's private DNS name and ID in EC2.
  ja: ノードの名前と ProviderID を、EC2 のインスタンスのプライベート DNS 名および ID と比べます。
fix:
  en: >-
    If the instance is gone, let the pod move to another node. Otherwise, configure the CSI
    controller to use the nodes' region and account. For the in-tree plugin, register the node under
    its EC2 private DNS name and tag the instance with kubernetes.io/cluster/ followed by your
    cluster's ID, or migrate to the CSI driver.
  ja: インスタンスが存在しなければ、Pod を別のノードに移す。存在する場合は、CSI コントローラーのリージョンとアカウントをノードに合わせます。in-tree プラグインでは、EC2 のプライベート DNS 名でノードを登録して kubernetes.io/cluster/ にクラスターの ID を続けたタグを付けるか、CSI ドライバーに移行します。
risk:
  en: >-
    Before you register a node under another name, you must drain it, which restarts its pods.
  ja: ノード名の変更には drain が必要で、そのノードの Pod が再起動します。
lesson: volumes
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
    AttachVolume.Attach failed for volume "data": error finding instance ip-10-0-1-2.ec2.internal:
    "instance not found"
  - >-
    Failed to provision volume with StorageClass "gp2": no instances returned
near_misses:
  - >-
    failed to get instance metadata for node worker-1: instance not found
