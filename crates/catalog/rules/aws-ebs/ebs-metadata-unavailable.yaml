operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'panic: EC2 instance metadata is not available'
  - 'node providerID empty, cannot parse'
  - 'did not find aws instance ID in node providerID'
  - 'error getting instance data from ec2 metadata or kubernetes api'
  - 'IMDS metadata and Kubernetes metadata are both unavailable'
  - 'all specified --metadata-sources*are unavailable'
  - 'Could not determine region from any metadata service'
  - 'could not get metadata from AWS'
summary:
  en: >-
    The AWS CSI driver cannot start, likely because its pods cannot reach EC2 instance metadata
    (IMDS) and the Node provides no fallback.
  ja: AWS の CSI ドライバーが起動できません。Pod が EC2 インスタンスメタデータ(IMDS)に到達できず、Node からも情報を得られない可能性があります。
explanation:
  en: >-
    An IMDSv2 hop limit of 1 blocks pods from reaching IMDS. The driver then falls back to the
    Node's providerID and labels, which requires a working pod network and the AWS cloud controller
    manager. The node plugin cannot run on Fargate or outside EC2.
  ja: IMDSv2 のホップ制限が 1 だと、Pod からはアクセスできません。代替手段は Node の providerID とラベルを読みますが、正常な Pod ネットワークと AWS クラウドコントローラーマネージャーが必要です。ノードプラグインは Fargate や EC2 以外では動作しません。
confirm:
  command: aws ec2 describe-instances --instance-ids INSTANCE_ID
  en: >-
    Check MetadataOptions for an HttpPutResponseHopLimit of 1 or a disabled HttpEndpoint. Replace
    INSTANCE_ID with the node's instance ID.
  ja: ノードのインスタンス ID を指定します。MetadataOptions で HttpPutResponseHopLimit が 1 か、HttpEndpoint が無効になっていないか確認します。
fix:
  en: >-
    If only the EBS controller fails, set controller.region in the driver's Helm values. For the
    node plugin, use hostNetwork, install the AWS cloud controller manager, or raise the IMDS hop
    limit to 2 in the launch template and on existing instances. If requests to the API server also
    time out, check the CNI plugin.
  ja: EBS のコントローラーだけなら Helm の値 controller.region を設定する。ノードプラグインでは、hostNetwork を使うか、AWS クラウドコントローラーマネージャーを導入するか、起動テンプレートと既存のインスタンスで IMDS のホップ制限を 2 に上げます。API サーバーもタイムアウトする場合は CNI プラグインを確認します。
risk:
  en: >-
    Raising the IMDS hop limit lets every pod on the node obtain the node role's credentials.
  ja: ホップ制限を上げると、ノード上のすべての Pod がノードのロールの認証情報を取得できるようになります。
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1632
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2031
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/474
  - https://github.com/kinvolk/lokomotive/issues/864
  - https://github.com/kubernetes/cloud-provider-aws/issues/1061
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/362
examples:
  - >-
    panic: did not find aws instance ID in node providerID string
  - >-
    panic: error getting instance data from ec2 metadata or kubernetes api
near_misses:
  - >-
    "Retrieving IMDS metadata failed, falling back to Kubernetes metadata"
