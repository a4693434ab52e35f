operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'AWS was not able to validate the provided access credentials'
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
  - 'ebs-csi-controller'
  - 'ebs-plugin'
  - 'dry-run EC2 API call'
  - 'EBS volume "'
  - 'tach volume "vol-'
  - 'error listing AWS instances'
unless:
  - 'operation error S3'
  - 'Elastic Load Balancing'
  - 'Route 53'
  - 'velero'
  - 'backup storage'
  - 'pull image'
  - 'Describe File System'
  - 'access point'
summary:
  en: >-
    EC2 rejected the EBS driver's credentials, likely because its access key is invalid or the
    node's clock is wrong.
  ja: EC2 が EBS ドライバーの認証情報を拒否しました。アクセスキーが無効か、ノードの時刻がずれている可能性があります。
explanation:
  en: >-
    Requests are signed with the access key and the current time, so a clock that is five minutes
    off causes the same error as a wrong key. So does using a region that the account has not
    enabled.
  ja: リクエストはキーと現在時刻で署名されるため、時刻が 5 分ずれるとキーが誤っている場合と同じように失敗します。アカウントで有効にしていないリージョンでも同じエラーになります。
confirm:
  command: kubectl describe secret aws-secret -n kube-system
  en: >-
    Check whether the aws-secret Secret exists. If it does, the driver uses its keys by default.
    Also check the clock on the controller's node.
  ja: この Secret がある場合、ドライバーはデフォルトでそのキーを使います。コントローラーのノードの時刻も確認します。
fix:
  en: >-
    Put a valid key_id and access_key in aws-secret, or switch to IRSA or Pod Identity, and restart
    ebs-csi-controller. Synchronize the nodes' clocks with chrony or NTP, and check
    controller.region in the driver's Helm values.
  ja: aws-secret に有効な key_id と access_key を設定するか、IRSA または Pod Identity に切り替えて、ebs-csi-controller を再起動する。chrony や NTP でノードの時刻を同期し、ドライバーの Helm の値 controller.region を確認します。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/11371
  - https://github.com/turbot/steampipe-plugin-aws/issues/75
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e/docs/install.md
examples:
  - >-
    Could not create volume "pvc-0123": could not create volume in EC2: AuthFailure: AWS was not
    able to validate the provided access credentials
near_misses:
  - >-
    failed to query ec2 for VPCs: AuthFailure: AWS was not able to validate the provided access
    credentials
