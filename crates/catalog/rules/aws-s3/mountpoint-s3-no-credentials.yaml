operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'No signing credentials'
  - 'Missing role annotation on pod''s service account'
context:
  - 's3.csi.aws.com'
  - 'initial ListObjectsV2 failed'
  - 'Failed to create mount process'
  - 'mountpoint_s3'
  - 'mount-s3'
  - 'Missing role annotation on pod''s service account'
summary:
  en: >-
    Mountpoint for S3 has no AWS credentials, likely because the service account's IAM role is
    missing or cannot be assumed.
  ja: Mountpoint for S3 に AWS 認証情報がありません。サービスアカウントの IAM ロールがないか、引き受けられない可能性があります。
explanation:
  en: >-
    Mountpoint uses the role of s3-csi-driver-sa, or of the workload's service account if
    authenticationSource is pod. A trust policy with the wrong service account or OIDC provider, or
    an unreachable STS endpoint, leaves it without credentials.
  ja: Mountpoint は s3-csi-driver-sa のロールを使い、authenticationSource が pod の場合はワークロードのサービスアカウントのロールを使います。信頼ポリシーのサービスアカウントや OIDC プロバイダーが誤っている場合や、STS に到達できない場合は、認証情報を取得できません。
confirm:
  command: kubectl describe serviceaccount -n kube-system s3-csi-driver-sa
  en: >-
    Check the role annotation or Pod Identity association, and the role's trust policy. If
    authenticationSource is pod, check the workload's service account instead.
  ja: ロールのアノテーションか Pod Identity の関連付けと、ロールの信頼ポリシーを確認します。authenticationSource が pod の場合は、ワークロードのサービスアカウントを確認します。
fix:
  en: >-
    Assign an IAM role to the service account that Mountpoint uses, through IRSA or Pod Identity,
    and make the role's trust policy match the service account's namespace and name. Then restart
    the pods that use the service account. In a private subnet, add an STS VPC endpoint.
  ja: IRSA か Pod Identity でそのサービスアカウントに IAM ロールを割り当て、信頼ポリシーを Namespace と名前に一致させる。その後、そのサービスアカウントを使う Pod を再起動します。プライベートサブネットでは、STS の VPC エンドポイントを追加します。
risk:
  en: >-
    If you restart the S3 CSI driver's pods to apply a new role, S3 mounts on their nodes can be
    interrupted.
  ja: ドライバーの Pod を再起動すると、そのノードの S3 マウントが中断されることがあります。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/293
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/CONFIGURATION.md
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/pkg/driver/node/credentialprovider/provider_pod.go
examples:
  - >-
    MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not mount
    "my-bucket": Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2 failed for
    bucket my-bucket in region us-east-1 1: Client error 2: No signing credentials available, see
    CRT debug logs
near_misses:
  - >-
    S3Exception: Client error: No signing credentials available
