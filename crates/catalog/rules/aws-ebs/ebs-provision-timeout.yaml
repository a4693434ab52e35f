operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*deadline exceeded'
  - 'could not create volume in EC2*context canceled'
  - 'could not create volume in EC2*deadline exceeded'
  - 'could not create volume in EC2*i/o timeout'
  - 'could not create volume in EC2*send request failed'
  - 'could not create volume in EC2*no such host'
  - 'failed to provision volume*RequestCanceled'
  - 'dry-run EC2 API call failed'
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
  - 'dry-run EC2 API call'
unless:
  - 'efs.csi.aws.com'
  - 'fsx.csi.aws.com'
  - 'StorageClass "efs'
  - 'StorageClass "fsx'
summary:
  en: >-
    The EBS CSI controller's calls to EC2 fail, likely because the controller cannot reach the EC2
    or STS API, or has no IAM role.
  ja: EBS CSI コントローラーの EC2 呼び出しが失敗しています。EC2 や STS の API に到達できないか、IAM ロールがない可能性があります。
explanation:
  en: >-
    The AWS SDK retries until the deadline, which hides the real error. Typical causes are a private
    subnet without NAT or VPC endpoints, broken cluster DNS, a missing proxy setting, and a
    controller without an IAM role. In recent driver versions, the controller also fails its health
    check and restarts.
  ja: AWS SDK が期限まで再試行するため、本当のエラーが見えません。よくある原因は、NAT や VPC エンドポイントのないプライベートサブネット、クラスター DNS の障害、プロキシ設定の不足、コントローラーに IAM ロールがないことです。最近のバージョンはヘルスチェックにも失敗し、再起動します。
confirm:
  command: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
  en: >-
    Look for DNS, connection or credential errors in the controller's log.
  ja: コントローラーのログで、DNS、接続、認証情報のエラーを探します。
fix:
  en: >-
    If the controller's log shows credential errors, assign an IAM role to the ebs-csi-controller-sa
    ServiceAccount. If it shows DNS errors, check CoreDNS. Otherwise, give the controller pods
    access to the regional EC2 and STS endpoints on port 443 through a NAT gateway, a proxy or VPC
    endpoints, and check security groups and NetworkPolicies.
  ja: コントローラーのログに認証情報のエラーがあれば、ebs-csi-controller-sa ServiceAccount に IAM ロールを割り当てます。DNS のエラーがあれば、CoreDNS を確認します。それ以外の場合は、NAT ゲートウェイ、プロキシ、VPC エンドポイントのいずれかで、コントローラーの Pod がリージョンの EC2 と STS のエンドポイントにポート 443 で接続できるようにし、セキュリティグループと NetworkPolicy を確認します。
risk:
  en: >-
    If you add a NAT gateway or VPC endpoints, AWS charges for them.
  ja: NAT ゲートウェイと VPC エンドポイントには料金がかかります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/889
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1218
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2421
  - https://github.com/kubernetes-csi/external-provisioner/issues/678
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/identity.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
examples:
  - >-
    failed to provision volume with StorageClass "ebs-sc": rpc error: code = DeadlineExceeded desc =
    context deadline exceeded
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: operation error EC2: CreateVolume, get
    identity: get credentials: request canceled, context canceled
  - >-
    rpc error: code = FailedPrecondition desc = Failed health check (verify network connection and
    IAM credentials): dry-run EC2 API call failed: operation error EC2: DescribeAvailabilityZones,
    context deadline exceeded
near_misses:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = DeadlineExceeded desc
    = context deadline exceeded
