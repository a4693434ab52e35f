title: code = Unauthenticated desc = 401 Unauthorized
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'code = Unauthenticated'
  - 'Unauthorized'
  - 'NotAuthenticated'
  - 'not authenticated'
  - 'unable to authenticate'
  - 'failed to authenticate'
  - 'authentication failed'
  - 'authentication error'
  - 'authentication required'
  - 'AuthenticationFailed'
  - 'All configured authentication methods failed'
  - 'InvalidAccessKeyId'
  - 'SignatureDoesNotMatch'
  - 'signature we calculated does not match'
  - 'invalid credentials'
  - 'Invalid JWT token'
  - 'token is expired'
  - 'token has expired'
  - 'ExpiredToken'
  - 'invalid_grant'
  - 'invalid_client'
  - 'cannot fetch token'
  - 'incorrect user name or password'
  - 'NoCredentialProviders'
  - 'could not find default credentials'
  - 'juicefs auth error'
  - 'status code: 401'
  - 'StatusCode: 401'
  - 'StatusCode=401'
  - 'status code 401'
  - 'googleapi: Error 401'
  - 'but got 401'
unless:
  - 'mount error('
  - 'mount.nfs'
  - 'iscsiadm'
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'SmbGlobalMapping'
  - 'failed to fetch token'
  - 'system:node:'
  - 'dial unix'
  - 'rejectUnauthorized'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver cannot log in to the storage backend, likely because its credentials are missing,
    wrong or expired.
  ja: ドライバーがストレージシステムにログインできません。認証情報がないか、誤っているか、期限切れの可能性があります。
explanation:
  en: >-
    The driver logs in with a key, token or password, usually from a Secret, or with a cloud
    identity. A value that was encoded with a trailing newline is rejected too. Existing PVs keep
    using their original Secret, even if you change the StorageClass. Most backends answer with HTTP
    401, and some report a missing permission in the same way.
  ja: ドライバーは、通常 Secret にあるキー、トークン、パスワード、またはクラウドの ID でログインします。末尾の改行ごとエンコードした値も拒否されます。StorageClass を変更しても、既存の PV は元の Secret を使い続けます。多くのストレージシステムは HTTP 401 を返します。権限の不足を同じエラーで報告するものもあります。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the login that was rejected. Replace DRIVER_POD and DRIVER_NAMESPACE with the driver's
    controller pod and its namespace. For a mount error, use the node plugin pod instead.
  ja: 拒否されたログインを探します。DRIVER_POD と DRIVER_NAMESPACE は、ドライバーのコントローラーの Pod とその Namespace に置き換えます。マウントのエラーでは、ノードプラグインの Pod を指定します。
fix:
  en: >-
    Put valid credentials in the Secret that the driver, StorageClass or PV refers to. Use
    stringData, which needs no base64 encoding.
  ja: ドライバー、StorageClass、PV が参照する Secret に、有効な認証情報を設定します。base64 エンコードが不要な stringData を使います。
then:
  - en: Restart the driver's controller, which may read them only at startup.
    ja: 起動時にしか認証情報を読み込まないことがあるため、ドライバーのコントローラーを再起動します。
    command: kubectl rollout restart deployment/DRIVER_CONTROLLER -n DRIVER_NAMESPACE
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/democratic-csi/democratic-csi/issues/161
  - https://github.com/democratic-csi/democratic-csi/issues/200
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/722
  - https://github.com/digitalocean/csi-digitalocean/issues/29
  - https://github.com/vultr/vultr-csi/issues/94
  - https://github.com/kubernetes/minikube/issues/8846
  - https://github.com/juicedata/juicefs-csi-driver/blob/5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6/docs/en/administration/troubleshooting.md
  - https://github.com/kubernetes-csi/external-snapshotter/issues/779
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = Error:
    "401: Unauthorized"
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc =
    SDK.ServerError ErrorCode: InvalidAccessKeyId.NotFound
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Could not
    mount juicefs: juicefs auth error: Failed to fetch configuration for volume 'data', the token or
    volume is invalid.
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Unauthenticated desc = 401
    Unauthorized
near_misses:
  - >-
    Failed to pull image "app:1": 401 Unauthorized
causes:
  - id: ebs-no-credentials
    driver: aws-ebs
    title: 'NoCredentialProviders: no valid providers in chain'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'NoCredentialProviders'
      - 'no EC2 IMDS role found'
      - 'no EC2 instance role found'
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
      en: The EBS CSI controller has no AWS credentials because no IAM role is assigned to it.
      ja: IAM ロールが割り当てられていないため、EBS CSI コントローラーに AWS の認証情報がありません。
    confirm:
      command: kubectl describe pods -n kube-system -l app=ebs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
      en: >-
        Check whether the controller pods have their own IAM role. If the command prints nothing,
        they do not.
      ja: AWS_ROLE_ARN も AWS_CONTAINER_CREDENTIALS_FULL_URI もなければ、Pod に専用のロールがありません。
    fix:
      en: >-
        On EKS, create an IAM role for the controller. Elsewhere, put keys in the aws-secret Secret.
      ja: EKS では、コントローラー用の IAM ロールを作成します。EKS 以外では、aws-secret Secret にキーを設定します。
      command: eksctl create iamserviceaccount --cluster CLUSTER_NAME --namespace kube-system --name ebs-csi-controller-sa --role-name ROLE_NAME --role-only --attach-policy-arn arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy --approve
    then:
      - en: Set the role on ebs-csi-controller-sa, or in the EKS add-on if you use it.
        ja: ロールを ebs-csi-controller-sa に設定します。EKS アドオンを使っている場合は、アドオンに設定します。
        yaml: |
          # ServiceAccount
          metadata:
            annotations:
              eks.amazonaws.com/role-arn: arn:aws:iam::ACCOUNT_ID:role/ROLE_NAME
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/ebs-csi-controller -n kube-system
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/714
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/763
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2452
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: NoCredentialProviders: no
        valid providers in chain
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: operation error EC2:
        CreateVolume, get identity: get credentials: failed to refresh cached credentials, no EC2
        IMDS role found, operation error ec2imds: GetMetadata, canceled, context deadline exceeded
      - >-
        Could not attach volume "vol-0abc" to node "i-0def": error listing AWS instances:
        NoCredentialProviders: no valid providers in chain
    near_misses:
      - >-
        operation error S3: PutObject, failed to refresh cached credentials, no EC2 IMDS role found
  - id: ebs-irsa-trust-policy
    driver: aws-ebs
    title: Not authorized to perform sts:AssumeRoleWithWebIdentity
    operation: provision
    persistence: permanent
    confidence: likely
    patterns:
      - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
      - 'No OpenIDConnect provider found'
      - 'InvalidIdentityToken'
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
        The EBS CSI controller cannot assume its IAM role, likely because the IRSA trust policy is
        wrong or the IAM OIDC provider is missing.
      ja: EBS CSI コントローラーが IAM ロールを引き受けられません。IRSA の信頼ポリシーが誤っているか、IAM OIDC プロバイダーがない可能性があります。
    confirm:
      command: aws iam get-role --role-name ROLE_NAME
      en: >-
        Compare the role's trust policy with the cluster's OIDC issuer and service account. Replace
        ROLE_NAME with the role in the eks.amazonaws.com/role-arn annotation of
        ebs-csi-controller-sa.
      ja: ロール名は ebs-csi-controller-sa の eks.amazonaws.com/role-arn アノテーションにあります。信頼ポリシーをクラスターの OIDC 発行者およびサービスアカウントと比較します。
    fix:
      en: Register the cluster's OIDC provider in IAM.
      ja: クラスターの OIDC プロバイダーを IAM に登録します。
      command: eksctl utils associate-iam-oidc-provider --cluster CLUSTER_NAME --approve
    then:
      - en: >-
          Make the role trust the service account. OIDC_ISSUER is the cluster's issuer URL without
          https://.
        ja: ロールがサービスアカウントを信頼するようにします。OIDC_ISSUER は、クラスターの発行者 URL から https:// を除いたものです。
        risky: true
        command: aws iam update-assume-role-policy --role-name ROLE_NAME --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Federated":"arn:aws:iam::ACCOUNT_ID:oidc-provider/OIDC_ISSUER"},"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringEquals":{"OIDC_ISSUER:aud":"sts.amazonaws.com","OIDC_ISSUER:sub":"system:serviceaccount:kube-system:ebs-csi-controller-sa"}}}]}'
    risk:
      en: >-
        update-assume-role-policy replaces the whole trust policy. If anything else uses the role,
        add the statement instead.
      ja: update-assume-role-policy は信頼ポリシー全体を置き換えます。ロールをほかでも使っている場合は、代わりにステートメントを追加してください。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/748
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1010
      - https://github.com/namespacelabs/foundation/issues/801
      - https://github.com/awslabs/amazon-eks-irsa-cfn/pull/18
      - https://github.com/awsdocs/amazon-eks-user-guide/blob/4d52b4d05e3478582e7d10a73cbd9ba9194dd5f7/latest/ug/manage-access/aws-access/service-accounts.adoc
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: WebIdentityErr: failed to
        retrieve credentials caused by: AccessDenied: Not authorized to perform
        sts:AssumeRoleWithWebIdentity status code: 403
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: WebIdentityErr: failed to
        retrieve credentials caused by: InvalidIdentityToken: No OpenIDConnect provider found in
        your account for https://oidc.eks.us-east-1.amazonaws.com/id/EXAMPLE
    near_misses:
      - >-
        WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to
        perform sts:AssumeRoleWithWebIdentity
  - id: ebs-credentials-rejected
    driver: aws-ebs
    title: AWS was not able to validate the provided access credentials
    operation: provision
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
    confirm:
      command: kubectl describe secret aws-secret -n kube-system
      en: >-
        Check whether the aws-secret Secret exists. If it does, the driver uses its keys by default.
        Also check the clock on the controller's node.
      ja: この Secret がある場合、ドライバーはデフォルトでそのキーを使います。コントローラーのノードの時刻も確認します。
    fix:
      en: >-
        Put a valid key_id and access_key in the aws-secret Secret in kube-system. If they are
        valid, synchronize the node's clock and check controller.region in the Helm values.
      ja: kube-system の aws-secret Secret に、有効な key_id と access_key を設定します。すでに有効な場合は、ノードの時刻を同期し、Helm の値 controller.region を確認します。
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/ebs-csi-controller -n kube-system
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
  - id: efs-no-credentials
    driver: aws-efs
    title: failed to refresh cached credentials, no EC2 IMDS role found
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'NoCredentialProviders'
      - 'no EC2 IMDS role found'
      - 'no EC2 instance role found'
    context:
      - 'efs.csi.aws.com'
      - 'aws-efs'
      - 'StorageClass "efs'
      - 'Describe File System'
      - 'List Access Points'
      - 'operation error EFS'
      - 'ensure you have the right AWS permissions'
      - 'perform: elasticfilesystem:'
      - 'for cross account mount'
    unless:
      - 'operation error S3'
      - 'Elastic Load Balancing'
      - 'Route 53'
      - 'velero'
      - 'backup storage'
      - 'pull image'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'Could not attach'
    overrides:
      - efs-iam-permission-denied
    summary:
      en: The EFS CSI controller cannot call the EFS API because it has no AWS credentials.
      ja: AWS の認証情報がないため、EFS CSI コントローラーが EFS の API を呼び出せません。
    confirm:
      command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
      en: >-
        Check whether the controller has an IAM role. If the command prints nothing, no role is
        assigned.
      ja: コントローラーに IAM ロールがあるか確認します。何も出力されなければ、ロールが割り当てられていません。
    fix:
      en: On EKS, create an IAM role for the controller.
      ja: EKS では、コントローラー用の IAM ロールを作成します。
      command: eksctl create iamserviceaccount --cluster CLUSTER_NAME --namespace kube-system --name efs-csi-controller-sa --role-name ROLE_NAME --role-only --attach-policy-arn arn:aws:iam::aws:policy/service-role/AmazonEFSCSIDriverPolicy --approve
    then:
      - en: Set the role on efs-csi-controller-sa, or in the EKS add-on if you use it.
        ja: ロールを efs-csi-controller-sa に設定します。EKS アドオンを使っている場合は、アドオンに設定します。
        yaml: |
          # ServiceAccount
          metadata:
            annotations:
              eks.amazonaws.com/role-arn: arn:aws:iam::ACCOUNT_ID:role/ROLE_NAME
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/efs-csi-controller -n kube-system
    sources:
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/359
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/iam-policy-create.md
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "efs-sc": rpc error: code = Internal desc =
        Failed to fetch Access Points or Describe File System: List Access Points failed: operation
        error EFS: DescribeAccessPoints, get identity: get credentials: failed to refresh cached
        credentials, no EC2 IMDS role found
    near_misses:
      - >-
        NoCredentialProviders: no valid providers in chain
  - id: efs-role-not-assumable
    driver: aws-efs
    title: Not authorized to perform sts:AssumeRoleWithWebIdentity
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
      - 'No OpenIDConnect provider found'
      - 'InvalidIdentityToken'
    context:
      - 'efs.csi.aws.com'
      - 'aws-efs'
      - 'StorageClass "efs'
      - 'Describe File System'
      - 'List Access Points'
      - 'operation error EFS'
      - 'ensure you have the right AWS permissions'
      - 'perform: elasticfilesystem:'
      - 'for cross account mount'
    unless:
      - 'operation error S3'
      - 'Elastic Load Balancing'
      - 'Route 53'
      - 'velero'
      - 'backup storage'
      - 'pull image'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'Could not attach'
    overrides:
      - efs-no-credentials
      - efs-iam-permission-denied
    summary:
      en: >-
        The EFS CSI controller cannot assume its IAM role because the role's trust policy or the
        cluster's OIDC provider is misconfigured.
      ja: ロールの信頼ポリシーかクラスターの OIDC プロバイダーの設定が誤っているため、EFS CSI コントローラーが IAM ロールを引き受けられません。
    confirm:
      command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep AWS_ROLE_ARN
      en: Find the role that the controller tries to assume, then read its trust policy in IAM.
      ja: コントローラーが引き受けようとしているロールを調べ、IAM でその信頼ポリシーを確認します。
    fix:
      en: Register the cluster's OIDC provider in IAM.
      ja: クラスターの OIDC プロバイダーを IAM に登録します。
      command: eksctl utils associate-iam-oidc-provider --cluster CLUSTER_NAME --approve
    then:
      - en: >-
          Make the role trust the driver's service accounts. OIDC_ISSUER is the cluster's issuer URL
          without https://.
        ja: ロールがドライバーのサービスアカウントを信頼するようにします。OIDC_ISSUER は、クラスターの発行者 URL から https:// を除いたものです。
        risky: true
        command: aws iam update-assume-role-policy --role-name ROLE_NAME --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Federated":"arn:aws:iam::ACCOUNT_ID:oidc-provider/OIDC_ISSUER"},"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringLike":{"OIDC_ISSUER:aud":"sts.amazonaws.com","OIDC_ISSUER:sub":"system:serviceaccount:kube-system:efs-csi-*"}}}]}'
    risk:
      en: >-
        update-assume-role-policy replaces the whole trust policy. If anything else uses the role,
        add the statement instead.
      ja: update-assume-role-policy は信頼ポリシー全体を置き換えます。ロールをほかでも使っている場合は、代わりにステートメントを追加してください。
    sources:
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/359
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/iam-policy-create.md
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
      - https://github.com/awsdocs/amazon-eks-user-guide/blob/4d52b4d05e3478582e7d10a73cbd9ba9194dd5f7/latest/ug/storage/efs-csi.adoc
    examples:
      - >-
        failed to provision volume with StorageClass "efs-sc": rpc error: code = Internal desc =
        Failed to fetch Access Points or Describe File System: List Access Points failed:
        WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to
        perform sts:AssumeRoleWithWebIdentity
    near_misses:
      - >-
        Not authorized to perform sts:AssumeRoleWithWebIdentity
  - id: mountpoint-s3-no-credentials
    driver: aws-s3
    title: No signing credentials available, see CRT debug logs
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
    confirm:
      command: kubectl describe serviceaccount -n kube-system s3-csi-driver-sa
      en: >-
        Check the role annotation or Pod Identity association, and the role's trust policy. If
        authenticationSource is pod, check the workload's service account instead.
      ja: ロールのアノテーションか Pod Identity の関連付けと、ロールの信頼ポリシーを確認します。authenticationSource が pod の場合は、ワークロードのサービスアカウントを確認します。
    fix:
      en: >-
        Assign an IAM role that trusts s3-csi-driver-sa to that service account, or use the
        workload's if authenticationSource is pod.
      ja: s3-csi-driver-sa を信頼する IAM ロールを、このサービスアカウントに割り当てます。authenticationSource が pod の場合は、ワークロードのサービスアカウントを使います。
      yaml: |
        # ServiceAccount
        metadata:
          annotations:
            eks.amazonaws.com/role-arn: ROLE_ARN
    then:
      - en: >-
          Restart the pods that use the service account. In a private subnet, also add an STS VPC
          endpoint.
        ja: そのサービスアカウントを使う Pod を再起動します。プライベートサブネットでは、STS の VPC エンドポイントも追加します。
        by_hand: [stop-pods]
    risk:
      en: >-
        If you restart the S3 CSI driver's pods to apply a new role, S3 mounts on their nodes can be
        interrupted.
      ja: ドライバーの Pod を再起動すると、そのノードの S3 マウントが中断されることがあります。
    sources:
      - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/293
      - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/CONFIGURATION.md
      - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/pkg/driver/node/credentialprovider/provider_pod.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not
        mount "my-bucket": Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2
        failed for bucket my-bucket in region us-east-1 1: Client error 2: No signing credentials
        available, see CRT debug logs
    near_misses:
      - >-
        S3Exception: Client error: No signing credentials available
  - id: azure-blob-auth-failed
    driver: azure-blob
    title: failed to authenticate credentials for azstorage
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'failed to authenticate credentials for azstorage'
      - 'Unable to start blobfuse due to a lack of credentials'
      - 'Unable to start blobfuse due to authentication or connectivity issues'
      - 'Unable to start blobfuse. Failed to connect to the storage container'
      - 'failed to initialize new pipeline [failed to get credential]'
      - 'config error in azstorage [account name not provided]'
    unless:
      - 'errno = 404'
      - 'errno=404'
      - 'ContainerNotFound'
    summary:
      en: >-
        The Azure Blob Storage mount failed, likely because the credentials are missing or wrong, or
        the account's firewall blocks the node.
      ja: Azure Blob Storage のマウントに失敗しました。認証情報がないか誤っている、またはアカウントのファイアウォールがノードを遮断している可能性があります。
    confirm:
      command: >-
        grep -o -e 'RESPONSE [0-9][0-9]*' -e 'RESPONSE Status: [0-9]*' /var/log/blobfuse2.log
      en: >-
        On the pod's node, check the response status in the BlobFuse log. Status 403 means wrong
        credentials or a firewall rule, and 404 means a missing container. If none is logged, check
        the volume's Secret.
      ja: Pod のノードで、BlobFuse のログの応答ステータスを確認します。403 なら認証情報の誤りかファイアウォール、404 ならコンテナーが存在しません。記録がない場合は、ボリュームの Secret を確認します。
    fix:
      en: >-
        Put the correct account name and key or SAS token in the volume's Secret, and allow the
        nodes' subnet in the account's firewall. A managed identity needs AzureStorageAuthType: MSI,
        AzureStorageIdentityClientID and the Storage Blob Data Contributor role. Data Lake accounts
        need the --use-adls=true mount option.
      ja: >-
        ボリュームの Secret に正しいアカウント名と、キーまたは SAS トークンを設定し、アカウントのファイアウォールでノードのサブネットを許可します。マネージド ID には、AzureStorageAuthType: MSI、AzureStorageIdentityClientID、Storage Blob Data Contributor ロールが必要です。Data Lake のアカウントには、マウントオプション --use-adls=true が必要です。
    risk:
      en: Any pod that can reach a VM's metadata service can use the VM's identity.
      ja: VM のメタデータサービスに接続できる Pod は、どれもその VM の ID を使えます。
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0669150be50ea63169ec3dcc082e048b07be931f/support/azure/azure-kubernetes/storage/mounting-azure-blob-storage-container-fail.md
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1606
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1689
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/450
      - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/pkg/blob/blob.go
      - https://github.com/Azure/azure-storage-fuse/issues/1534
      - https://github.com/Azure/azure-storage-fuse/issues/1049
      - https://github.com/kubernetes-sigs/blob-csi-driver/blob/0744a60b3/docs/driver-parameters.md
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1340
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        Mount failed with error: rpc error: code = Unknown desc = exit status 1 Error: failed to
        initialize new pipeline [failed to authenticate credentials for azstorage]
      - >-
        rpc error: code = Unknown desc = exit status 1 Error: failed to initialize new pipeline
        [failed to get credential]
      - >-
        Error: failed to initialize new pipeline [config error in azstorage [account name not
        provided]]
    near_misses:
      - >-
        Unable to start blobfuse, errno=404. Unable to start blobfuse due to authentication or
        connectivity issues
  - id: azure-credentials-invalid
    driver: azure
    title: 'adal: Refresh request failed. Status Code = ''401'''
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'AADSTS7000222'
      - 'AADSTS7000215'
      - 'AADSTS700016'
      - 'AADSTS50012: Invalid client secret'
      - 'adal: Refresh request failed. Status Code = ''401'''
    context:
      - 'disk.csi.azure.com'
      - 'file.csi.azure.com'
      - 'blob.csi.azure.com'
      - 'kubernetes.io/azure-disk'
      - 'kubernetes.io/azure-file'
      - 'Microsoft.Compute/disks'
      - 'compute.DisksClient'
      - 'failed to provision volume'
      - 'ProvisioningFailed'
      - 'attach failed for volume'
      - 'FailedAttachVolume'
      - 'DetachVolume.Detach failed'
      - 'Attach volume*to instance'
      - 'Volume not found, failed with'
      - 'failed to get azure instance id'
      - 'attachError'
      - 'azureDisk - '
      - 'VolumeFailedDelete'
      - 'VolumeResizeFailed'
      - 'failed to create file share'
      - 'failed to ensure storage account'
      - 'could not get storage key'
    unless:
      - 'load balancer'
      - 'loadBalancers'
      - 'pull image'
      - 'vault.azure.net'
      - 'secrets store'
      - 'failed to get objectType'
      - 'GetAccountInfo('
      - 'no key for storage account'
      - 'blobfuse'
      - 'azstorage'
    summary:
      en: >-
        The Azure volume operation failed because the cluster's Azure credentials have expired or
        are invalid.
      ja: Azure のボリューム操作に失敗しました。クラスターの Azure 認証情報が期限切れか無効です。
    confirm:
      command: az ad app credential list --id CLIENT_ID -o table
      en: >-
        Check whether the client secret's endDateTime has passed. Replace CLIENT_ID with
        servicePrincipalProfile.clientId from az aks show, or aadClientId from azure.json.
      ja: クライアントシークレットの endDateTime が過ぎていないかを確認します。CLIENT_ID は az aks show の servicePrincipalProfile.clientId、または azure.json の aadClientId です。
    fix:
      en: Add a client secret to the cluster's service principal.
      ja: クラスターのサービスプリンシパルにクライアントシークレットを追加します。
      command: az ad app credential reset --id CLIENT_ID --append
    then:
      - en: Give it to AKS. Elsewhere, set aadClientSecret in azure.json.
        ja: それを AKS に設定します。AKS 以外では、azure.json の aadClientSecret に設定します。
        risky: true
        command: az aks update-credentials -g RESOURCE_GROUP -n CLUSTER_NAME --reset-service-principal --service-principal CLIENT_ID --client-secret CLIENT_SECRET
    risk:
      en: >-
        Updating the credentials on AKS reimages the nodes, which restarts pods and erases
        node-local data. Back that data up first.
      ja: AKS で認証情報を更新するとノードが再イメージ化され、Pod が再起動してノードローカルのデータが消えます。先にそのデータをバックアップしてください。
    sources:
      - https://github.com/jenkins-infra/helpdesk/issues/2810
      - https://github.com/Azure/AKS/issues/371
      - https://github.com/microsoft/openshift-container-platform/issues/193
      - https://github.com/MicrosoftDocs/azure-docs/issues/47380
      - https://github.com/MicrosoftDocs/azure-aks-docs/blob/201f0dd7de0b925af52472c236fd7c429fcb7bce/articles/aks/update-credentials.md
    examples:
      - >-
        failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc
        = azure.BearerAuthorizer#WithAuthorization: Failed to refresh the Token for request to
        https://management.azure.com/subscriptions/0000: StatusCode=401 -- Original Error: adal:
        Refresh request failed. Status Code = '401'. Response body:
        {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret
        keys are expired."}
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : azure.BearerAuthorizer#WithAuthorization:
        Failed to refresh the Token for request to https://management.azure.com/subscriptions/0000:
        StatusCode=401 -- Original Error: adal: Refresh request failed. Status Code = '401'.
        Response body: {"error":"invalid_client","error_description":"AADSTS7000222: The provided
        client secret keys are expired."}
    near_misses:
      - >-
        Error creating load balancer (will retry): azure.BearerAuthorizer#WithAuthorization: Failed
        to refresh the Token for request to https://management.azure.com/subscriptions/0000:
        StatusCode=401 -- Original Error: adal: Refresh request failed. Status Code = '401'.
        Response body: {"error":"invalid_client","error_description":"AADSTS7000222: The provided
        client secret keys are expired."}
      - >-
        csi-azuredisk-node-x7k2p 3/3 Running web: AADSTS7000215: Invalid client secret provided.
  - id: azure-identity-not-found
    driver: azure
    title: '"error_description":"Identity not found"'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - '"error_description":"Identity not found"'
    context:
      - 'disk.csi.azure.com'
      - 'file.csi.azure.com'
      - 'blob.csi.azure.com'
      - 'kubernetes.io/azure-disk'
      - 'kubernetes.io/azure-file'
      - 'Microsoft.Compute/disks'
      - 'compute.DisksClient'
      - 'failed to provision volume'
      - 'ProvisioningFailed'
      - 'attach failed for volume'
      - 'FailedAttachVolume'
      - 'DetachVolume.Detach failed'
      - 'Attach volume*to instance'
      - 'Volume not found, failed with'
      - 'failed to get azure instance id'
      - 'attachError'
      - 'azureDisk - '
      - 'VolumeFailedDelete'
      - 'VolumeResizeFailed'
      - 'failed to create file share'
      - 'failed to ensure storage account'
      - 'could not get storage key'
    unless:
      - 'load balancer'
      - 'loadBalancers'
      - 'pull image'
      - 'vault.azure.net'
      - 'secrets store'
      - 'failed to get objectType'
      - 'GetAccountInfo('
      - 'no key for storage account'
      - 'blobfuse'
      - 'azstorage'
    summary:
      en: >-
        The Azure volume operation failed because the driver's managed identity is not available on
        the VM where the driver runs.
      ja: Azure のボリューム操作に失敗しました。ドライバーが動作している VM で、ドライバーのマネージド ID を利用できません。
    confirm:
      command: az vm identity show -g RESOURCE_GROUP -n VM_NAME
      en: >-
        Check that an assigned identity matches userAssignedIdentityID in azure.json. Replace
        RESOURCE_GROUP and VM_NAME with those of the VM that runs the driver's controller. For a
        scale set, use az vmss identity show.
      ja: 割り当てられた ID に、azure.json の userAssignedIdentityID と一致するものがあるかを確認します。RESOURCE_GROUP と VM_NAME には、ドライバーのコントローラーが動作する VM を指定します。スケールセットでは az vmss identity show を使います。
    fix:
      en: >-
        Assign the identity that userAssignedIdentityID in azure.json names to the scale set that
        runs the driver. If that ID is wrong, correct it and restart the driver's controller.
      ja: azure.json の userAssignedIdentityID にある ID を、ドライバーが動作するスケールセットに割り当てます。その ID が誤っている場合は、修正してドライバーのコントローラーを再起動します。
      command: az vmss identity assign -g RESOURCE_GROUP -n VMSS_NAME --identities IDENTITY_RESOURCE_ID
    risk:
      en: Any pod that can reach a VM's metadata service can use the VM's identity.
      ja: VM のメタデータサービスに接続できる Pod は、どれもその VM の ID を使えます。
    sources:
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/714
    examples:
      - >-
        failed to provision volume with StorageClass "managed-csi": adal: Refresh request failed.
        Status Code = '400'. Response body: {"error":"invalid_request","error_description":"Identity
        not found"}
    near_misses:
      - >-
        Error syncing load balancer: adal: Refresh request failed. Response body:
        {"error":"invalid_request","error_description":"Identity not found"}
  - id: ceph-credentials-rejected
    driver: ceph
    title: 'rados: ret=-1, Operation not permitted'
    operation: provision
    persistence: permanent
    confidence: likely
    patterns:
      - 'rados: ret=-1, Operation not permitted'
      - 'rados: ret=1, Operation not permitted'
      - 'rbd: ret=-1, Operation not permitted'
      - 'RADOS permission error'
      - 'RADOS permission denied'
      - 'ceph mount failed with (1) Operation not permitted'
      - 'rbd: map failed: (1) Operation not permitted'
      - 'rbd: map failed: (13) Permission denied'
      - 'mds_namespace*mount error 13 = Permission denied'
      - 'rados: ret=-13, Permission denied'
      - 'rados: ret=13, Permission denied'
      - '-t ceph*mount error 13 = Permission denied'
      - '(exit status 13) occurred while running ceph args'
    overrides:
      - ceph-cephfs-no-mds
    summary:
      en: >-
        Ceph denied the request, likely because the user or key in the Secret is wrong or the user
        lacks the required capabilities.
      ja: Ceph がリクエストを拒否しました。Secret のユーザーやキーが誤っているか、ユーザーに必要な権限(caps)がない可能性があります。
    confirm:
      command: kubectl describe storageclass STORAGE_CLASS
      en: >-
        Find the provisioner Secret or, for mounts, the node-stage Secret (a static PV specifies its
        own). Have a Ceph administrator check the Secret's user and key, and that user's caps.
      ja: provisioner の Secret、マウントの場合は node-stage の Secret を特定します(静的な PV では PV 自体に指定があります)。そのユーザー、キー、caps を Ceph の管理者に確認してもらいます。
    fix:
      en: Check the user ID (without "client.") and the key in the Secret.
      ja: Secret のユーザー ID(「client.」なし)とキーを確認します。
    then:
      - en: >-
          Grant the missing capabilities with ceph auth caps. RBD needs "profile rbd" for mon, and
          "profile rbd pool=POOL" for osd and mgr. For CephFS, follow docs/capabilities.md in
          ceph-csi.
        ja: 不足している権限を ceph auth caps で付与します。RBD では、mon に「profile rbd」、osd と mgr に「profile rbd pool=POOL」が必要です。CephFS では、ceph-csi の docs/capabilities.md に従います。
        risky: true
    risk:
      en: >-
        ceph auth caps replaces all of a user's capabilities. Include the existing ones, and never
        run it on client.admin.
      ja: ceph auth caps はユーザーの権限をすべて置き換えます。既存の権限も含めて指定し、client.admin には実行しないでください。
    sources:
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/capabilities.md
      - https://github.com/ceph/ceph-csi/issues/3746
      - https://github.com/ceph/ceph-csi/issues/4563
      - https://github.com/ceph/ceph-csi/issues/5195
      - https://github.com/ceph/ceph-csi/issues/996
      - https://github.com/rook/rook/issues/15544
      - https://github.com/rook/rook/issues/4494
      - https://github.com/kubernetes/kubernetes/issues/79757
      - https://github.com/eip-work/kuboard-press/issues/273
    examples:
      - >-
        failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = Internal
        desc = rados: ret=-1, Operation not permitted
      - >-
        rpc error: code = InvalidArgument desc = an error (exit status 13) occurred while running
        ceph args: [-m 10.0.0.1:6789 --id admin fs get cephfs]
    near_misses:
      - >-
        librados: client.admin authentication error (110) Connection timed out
      - >-
        mount error(13): Permission denied
  - id: ceph-authentication-failed
    driver: ceph
    title: 'connecting failed: rados: ret=-13, Permission denied'
    operation: provision
    persistence: permanent
    confidence: likely
    patterns:
      - 'librados: client.*authentication error (1)'
      - 'librados: client.*authentication error (13)'
      - 'libceph: auth protocol*authentication failed'
      - '[errno 22] error connecting to the cluster'
      - 'connecting failed: rados: ret=-13,'
      - 'connecting failed: rados: ret=13,'
      - 'connecting failed: rados: ret=-1,'
      - 'connecting failed: rados: ret=1,'
    overrides:
      - ceph-credentials-rejected
      - ceph-cephfs-no-mds
    confirm:
      command: kubectl describe storageclass STORAGE_CLASS
      en: >-
        Find the Secret's name in the StorageClass parameters, or in the PV if it was created
        manually. Then have a Ceph administrator verify the user ID and key in that Secret.
      ja: パラメーターから Secret の名前を調べます(静的な PV では PV 自体に指定があります)。その Secret のユーザー ID とキーを、Ceph の管理者に確認してもらいます。
    fix:
      en: >-
        In the Secret, set the user ID without the "client." prefix. Set the key to the value that
        ceph auth get-key prints for that user. Put the values under stringData, or base64-encode
        them exactly once under data.
      ja: Secret に、"client." を付けないユーザー ID と、ceph auth get-key が出力するそのユーザーのキーを設定します。値は stringData に書くか、1 回だけ base64 エンコードして data に書きます。
    sources:
      - https://github.com/kubernetes/kubernetes/issues/79757
      - https://github.com/eip-work/kuboard-press/issues/294
    examples:
      - >-
        failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code =
        InvalidArgument desc = failed to get connection: connecting failed: rados: ret=-13,
        Permission denied
      - >-
        libceph: auth protocol 'cephx' mauth authentication failed: -13
      - >-
        an error occurred while running (17) ceph [-m 192.0.2.1:6789 --id YWRtaW4= fs get cephfs
        --format=json]: exit status 1: [errno 22] error connecting to the cluster
    near_misses:
      - >-
        librados: client.admin authentication error (110) Connection timed out
      - >-
        mount error(13): Permission denied
  - id: cinder-authentication-failed
    driver: cinder
    title: 'Failed to GetOpenStackProvider: Authentication failed'
    operation: start-driver
    persistence: permanent
    confidence: likely
    patterns:
      - 'Failed to GetOpenStackProvider*Authentication failed'
      - 'Failed to GetOpenStackProvider*but got 401'
      - 'Failed to GetOpenStackProvider*You must provide'
      - 'Unable to re-authenticate*but got 401'
      - 'failed to provision volume*Authentication failed'
      - 'AttachVolume.Attach failed*Authentication failed'
      - 'Unable to re-authenticate*Authentication failed'
    context:
      - 'GetOpenStackProvider'
      - 'cinder'
    confirm:
      command: openstack volume list --limit 1
      en: >-
        Check whether the credentials, domain and project from cloud.conf work with the OpenStack
        CLI. HTTP 401 confirms the cause.
      ja: cloud.conf と同じ認証情報、ドメイン、プロジェクトで実行します。HTTP 401 ならこれが原因です。
    fix:
      en: >-
        Correct the [Global] section of cloud.conf in the cloud-config Secret, quoting values that
        contain special characters. Then restart the Cinder CSI pods.
      ja: cloud-config Secret の cloud.conf で [Global] セクションを修正し、特殊文字を含む値は引用符で囲みます。その後、Cinder CSI の Pod を再起動します。
    sources:
      - https://github.com/gophercloud/gophercloud/blob/9aef3836d/errors.go
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/cmd/cinder-csi-plugin/main.go
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/docs/cinder-csi-plugin/using-cinder-csi-plugin.md
    examples:
      - >-
        Failed to GetOpenStackProvider: Authentication failed
    near_misses:
      - >-
        fatal: Authentication failed for 'https://git.example.com/app.git/'
      - >-
        volume-backup on cinder: FATAL: password authentication failed for user "app"
  - id: digitalocean-token-invalid
    driver: digitalocean
    title: 'api.digitalocean.com/v2/volumes…: 401 Unable to authenticate you'
    operation: provision
    persistence: permanent
    confidence: likely
    patterns:
      - 'api.digitalocean.com/v2/volumes*: 401'
      - 'api.digitalocean.com/v2/account*: 401'
    context:
      - 'rpc error'
      - 'csi'
      - 'provision volume'
    confirm:
      command: doctl account get
      en: >-
        Test the driver's token by setting it in DIGITALOCEAN_ACCESS_TOKEN and running the command.
        A 401 error confirms the cause.
      ja: DIGITALOCEAN_ACCESS_TOKEN にドライバーのトークンを設定して実行します。401 エラーならこれが原因です。
    fix:
      en: Store a new API token with write access. On DOKS, contact DigitalOcean support instead.
      ja: 書き込み権限のある新しい API トークンを保存します。DOKS では、代わりに DigitalOcean のサポートに問い合わせます。
      command: kubectl patch secret digitalocean -n kube-system -p '{"stringData":{"access-token":"API_TOKEN"}}'
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart statefulset/csi-do-controller -n kube-system
    sources:
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/README.md
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
      - https://github.com/digitalocean/api-v2/issues/36
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
        GET https://api.digitalocean.com/v2/volumes?name=pvc-1f0c&region=fra1: 401 Unable to
        authenticate you.
    near_misses:
      - >-
        GET https://api.digitalocean.com/v2/domains: 401 Unable to authenticate you.
  - id: hetzner-token-invalid
    driver: hetzner
    title: 'failed to create volume: unable to authenticate (unauthorized'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'unable to authenticate (unauthorized'
      - 'entered token is invalid (must be exactly 64 characters'
      - 'you need to provide an API token via the HCLOUD_TOKEN'
    context:
      - 'volume'
      - 'csi'
      - 'provide an API token via'
    summary:
      en: >-
        The Hetzner Cloud CSI driver cannot manage volumes because its API token is missing or
        invalid.
      ja: API トークンがないか無効なため、Hetzner Cloud CSI ドライバーがボリュームを操作できません。
    confirm:
      command: kubectl describe secret hcloud -n kube-system
      en: >-
        Check the size of the "token" value, which is normally 64 bytes. If the size is correct,
        check in the Hetzner Console that the token still exists.
      ja: token キーは通常 64 バイトです。正しい場合は、Hetzner Console でトークンがまだ存在するか確認します。
    fix:
      en: Create a Read & Write API token in the project that contains the servers, and store it.
      ja: サーバーがあるプロジェクトで Read & Write の API トークンを作成し、保存します。
      command: kubectl patch secret hcloud -n kube-system -p '{"stringData":{"token":"API_TOKEN"}}'
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/hcloud-csi-controller -n kube-system
    risk:
      en: The cloud controller manager often uses the same token, so a wrong one breaks it too.
      ja: クラウドコントローラーマネージャーも同じトークンを使うことが多いため、誤ったトークンを設定すると、そちらも動かなくなります。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/35
      - https://github.com/vitobotta/hetzner-k3s/issues/560
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/docs/kubernetes/guides/troubleshooting.md
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/app/app.go
    examples:
      - >-
        rpc error: code = Internal desc = failed to create volume: unable to authenticate
        (unauthorized, 15184c16fb506e24)
    near_misses:
      - >-
        error listing routes: hcloud/ListRoutes: unable to authenticate (unauthorized)
  - id: vsphere-login-failed
    driver: vsphere
    title: Cannot complete login due to an incorrect user name or password
    operation: start-driver
    persistence: permanent
    confidence: certain
    patterns:
      - 'Cannot complete login due to an incorrect user name or password'
      - 'username is invalid, make sure it is a fully qualified domain username'
    context:
      - 'csi'
      - 'volume'
      - 'StorageClass'
      - 'failed to init controller'
      - 'controllermanager'
      - 'fully qualified domain username'
    overrides:
      - vsphere-no-shared-datastore
    confirm:
      command: govc datacenter.info
      en: >-
        Check whether the credentials work, with GOVC_URL, GOVC_USERNAME and GOVC_PASSWORD set to
        the driver's values. If the login succeeds, the configuration file's quoting or encoding is
        wrong.
      ja: GOVC_URL、GOVC_USERNAME、GOVC_PASSWORD にドライバーと同じ値を設定します。ログインできる場合は、設定ファイルの引用符やエンコードに誤りがあります。
    fix:
      en: >-
        In vsphere-config-secret (vsphere.conf for the in-tree plugin), write the user as
        user@domain and put the current password in double quotes. Unlock the account if needed.
      ja: vsphere-config-secret(in-tree プラグインでは vsphere.conf)で、ユーザーを user@domain の形式で書き、現在のパスワードを二重引用符で囲みます。必要であれば、アカウントのロックを解除します。
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/vsphere-csi-controller -n vmware-system-csi
    sources:
      - https://github.com/aws/eks-anywhere/issues/1197
      - https://github.com/rancher/rancher/issues/21880
      - https://github.com/cloudfoundry-incubator/kubo-release/issues/102
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/26
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/common/config/config.go
    examples:
      - >-
        failed to init controller. Error: ServerFaultCode: Cannot complete login due to an incorrect
        user name or password.
    near_misses:
      - >-
        vagrant up: InvalidLogin: Cannot complete login due to an incorrect user name or password.
  - id: vsphere-session-expired
    driver: vsphere
    title: 'ServerFaultCode: NotAuthenticated'
    operation: provision
    confidence: likely
    patterns:
      - 'ServerFaultCode: NotAuthenticated'
      - 'err: NotAuthenticated'
      - 'Error: NotAuthenticated'
      - 'ServerFaultCode: The session is not authenticated'
    context:
      - 'csi.vsphere'
      - 'vsphere-csi'
      - 'volume'
      - 'datastores'
    unless:
      - 'Service error'
    overrides:
      - vsphere-no-shared-datastore
    summary:
      en: >-
        vCenter rejected the volume request, likely because the vSphere driver is using an expired
        session.
      ja: vCenter がボリュームの要求を拒否しました。vSphere ドライバーが期限切れのセッションを使っている可能性があります。
    confirm:
      command: kubectl logs -n vmware-system-csi -l app=vsphere-csi-controller -c vsphere-csi-controller --tail=100
      en: >-
        Check the controller's log for repeated NotAuthenticated errors. A login error means that
        the credentials are wrong. Older installations use the kube-system namespace.
      ja: NotAuthenticated が繰り返されているか確認します。ログインエラーがあれば認証情報が誤っています。古い環境の Namespace は kube-system です。
    fix:
      en: >-
        Restart the controller (kube-controller-manager for the in-tree plugin) so that it logs in
        again. Upgrade the driver if the error returns.
      ja: コントローラー(in-tree プラグインでは kube-controller-manager)を再起動して、再度ログインさせます。再発する場合は、ドライバーをアップグレードします。
      command: kubectl rollout restart deployment/vsphere-csi-controller -n vmware-system-csi
    sources:
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1668
      - https://github.com/vmware-archive/kubernetes-archived/issues/393
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
        failed to create volume. Error: ServerFaultCode: NotAuthenticated
    near_misses:
      - >-
        Creating new client session since the existing session is not valid or not authenticated
      - >-
        failed to provision volume with StorageClass "oci-bv": Service error: NotAuthenticated
  - id: iscsi-authorization-failed
    driver: iscsi
    title: iSCSI login failed due to authorization failure
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'iSCSI login failed due to authorization failure'
      - 'iscsiadm: Login failed to authenticate with target'
      - 'iscsiadm: No portals found'
    summary:
      en: >-
        The iSCSI target refused the login, likely because the CHAP credentials are wrong or the
        node's IQN is not allowed.
      ja: iSCSI ターゲットがログインを拒否しました。CHAP の認証情報が誤っているか、ノードの IQN が許可されていない可能性があります。
    confirm:
      command: cat /etc/iscsi/initiatorname.iscsi
      en: >-
        Check that the target's ACL or initiator group lists the node's IQN. To print the IQN, run
        the command as root on the pod's node.
      ja: Pod のノードで root として実行し、この IQN がターゲットの ACL やイニシエーターグループにあるかを確認します。
    fix:
      en: >-
        Add every node's IQN to the target's ACL. If the target requires CHAP, put the matching
        credentials in the driver's node-stage Secret. For an iscsi volume, instead set
        chapAuthSession, chapAuthDiscovery and secretRef to match the target.
      ja: すべてのノードの IQN をターゲットの ACL に追加します。CHAP が必要な場合は、一致する認証情報をドライバーの node-stage Secret に設定します。iscsi ボリュームでは、chapAuthSession、chapAuthDiscovery、secretRef をターゲットに合わせます。
    risk:
      en: >-
        Adding an initiator to the target's ACL lets it read and overwrite the LUN, so add only the
        cluster's nodes.
      ja: ACL にあるイニシエーターはすべて LUN を読み書きできるため、クラスターのノードだけを追加してください。
    sources:
      - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
      - https://github.com/kubernetes/kubernetes/blob/0094e05975d66b8277578a18187338471229614c/pkg/volume/iscsi/iscsi_util.go
      - https://github.com/open-iscsi/open-iscsi/issues/294
      - https://github.com/equinixmetal-archive/csi-packet/issues/48
    examples:
      - >-
        iscsi: failed to attach disk: Error: iscsiadm: initiator reported error (24 - iSCSI login
        failed due to authorization failure)
      - >-
        iscsiadm: No portals found
    near_misses:
      - >-
        iscsiadm: initiator reported error (8 - connection timed out)
  - id: secrets-store-aws-trust-policy
    driver: secrets-store
    title: Not authorized to perform sts:AssumeRoleWithWebIdentity
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
      - 'No OpenIDConnect provider found'
      - 'InvalidIdentityToken'
    context:
      - 'secrets store object'
      - 'Failed fetching secret'
      - 'Failed fetching parameters'
      - 'Failure getting secret values'
    unless:
      - 'failed to provision volume'
    summary:
      en: >-
        The AWS secrets provider cannot assume the IAM role, likely because its trust policy does
        not match the service account.
      ja: AWS のシークレットプロバイダーが IAM ロールを引き受けられません。信頼ポリシーがサービスアカウントと一致していない可能性があります。
    confirm:
      command: aws iam get-role --role-name ROLE_NAME
      en: >-
        Check the OIDC provider and the sub condition in the role's trust policy. Replace ROLE_NAME
        with the role in the service account's annotation.
      ja: サービスアカウントのアノテーションにあるロールを指定します。OIDC プロバイダーと sub の条件を確認します。
    fix:
      en: Register the cluster's OIDC provider in IAM.
      ja: クラスターの OIDC プロバイダーを IAM に登録します。
      command: eksctl utils associate-iam-oidc-provider --cluster CLUSTER_NAME --approve
    then:
      - en: >-
          Make the role trust the service account. OIDC_ISSUER is the cluster's issuer URL without
          https://.
        ja: ロールがサービスアカウントを信頼するようにします。OIDC_ISSUER は、クラスターの発行者 URL から https:// を除いたものです。
        risky: true
        command: aws iam update-assume-role-policy --role-name ROLE_NAME --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Federated":"arn:aws:iam::ACCOUNT_ID:oidc-provider/OIDC_ISSUER"},"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringEquals":{"OIDC_ISSUER:aud":"sts.amazonaws.com","OIDC_ISSUER:sub":"system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT"}}}]}'
    risk:
      en: >-
        update-assume-role-policy replaces the whole trust policy. If anything else uses the role,
        add the statement instead.
      ja: update-assume-role-policy は信頼ポリシー全体を置き換えます。ロールをほかでも使っている場合は、代わりにステートメントを追加してください。
    sources:
      - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/README.md
      - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/17
      - https://github.com/namespacelabs/foundation/issues/801
      - https://github.com/awsdocs/amazon-eks-user-guide/blob/4d52b4d05e3478582e7d10a73cbd9ba9194dd5f7/latest/ug/manage-access/aws-access/service-accounts.adoc
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: us-east-1: Failed fetching secret db:
        WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to
        perform sts:AssumeRoleWithWebIdentity
    near_misses:
      - >-
        ebs.csi.aws.com: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity
  - id: secrets-store-vault-login-denied
    driver: secrets-store
    title: 'failed to login: Error making API request…permission denied'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'failed to login*permission denied'
      - 'failed to login*Code: 403'
      - 'failed to login*Code: 400'
      - 'service account name not authorized'
      - 'namespace not authorized'
      - 'invalid role name'
      - 'claim "iss" is invalid'
    context:
      - 'secrets store object'
      - 'secretproviderclass'
      - 'failed to get objectType'
      - 'failed to process mount request'
      - 'error making mount request'
      - 'failed to mount objects'
      - 'Failure getting secret values'
      - 'secrets-store.csi.k8s.io'
      - 'failed for volume "secrets-store'
    summary:
      en: >-
        Vault rejected the CSI provider's login, likely because the Kubernetes auth role or
        configuration does not match the pod.
      ja: Vault が CSI プロバイダーのログインを拒否しました。Kubernetes 認証のロールや設定が Pod と一致していない可能性があります。
    confirm:
      command: kubectl logs -n VAULT_NAMESPACE VAULT_POD --tail=100
      en: >-
        Check Vault's log for the reason that the login failed. You may need the debug log level.
        Replace VAULT_NAMESPACE and VAULT_POD with the Vault server's namespace and pod.
      ja: Vault サーバーの Pod を指定し、ログインに失敗した理由を探します。ログレベルを debug にする必要がある場合もあります。
    fix:
      en: Bind the role that roleName in the SecretProviderClass names to the pod's service account.
      ja: SecretProviderClass の roleName にあるロールを、Pod のサービスアカウントに関連付けます。
      command: vault write auth/kubernetes/role/ROLE_NAME bound_service_account_names=SERVICE_ACCOUNT bound_service_account_namespaces=NAMESPACE
    then:
      - en: >-
          If it is already bound, check the role's audience, auth/kubernetes/config, and that
          Vault's service account has system:auth-delegator.
        ja: すでに関連付けられている場合は、ロールの audience、auth/kubernetes/config、Vault のサービスアカウントに system:auth-delegator があることを確認します。
    risk:
      en: >-
        The command replaces the role's service accounts and namespaces. List any existing ones too,
        separated by commas. It also clears bound_service_account_namespace_selector unless you pass
        it again.
      ja: このコマンドは、ロールのサービスアカウントと Namespace を置き換えます。既存のものもカンマ区切りで指定してください。bound_service_account_namespace_selector も、再度指定しないと消去されます。
    sources:
      - https://github.com/hashicorp/vault-csi-provider/issues/112
      - https://github.com/hashicorp/vault-csi-provider/issues/93
      - https://github.com/hashicorp/vault-csi-provider/issues/217
      - https://github.com/hashicorp/vault-plugin-auth-kubernetes/issues/49
      - https://github.com/hashicorp/vault-plugin-auth-kubernetes/blob/4b6181768f9ab0d48150ed35e5a9400771af8a24/path_role.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: error making mount request: failed to
        login: Error making API request. URL: POST http://vault:8200/v1/auth/kubernetes/login Code:
        403. Errors: * permission denied
    near_misses:
      - >-
        vault-agent: {"errors":["service account name not authorized"]}
  - id: secrets-store-azure-identity
    driver: secrets-store
    title: failed to get objectType…Identity not found
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'Identity not found'
      - 'Multiple user assigned identities exist'
      - 'requested identity isn''t assigned to this resource'
      - 'could not find clientid in secrets'
      - 'could not find clientsecret in secrets'
      - 'AADSTS7000215'
      - 'AADSTS7000222'
      - 'AADSTS700016'
    context:
      - 'secrets store object'
      - 'secretproviderclass'
      - 'failed to get objectType'
      - 'failed to process mount request'
      - 'error making mount request'
      - 'failed to mount objects'
      - 'Failure getting secret values'
      - 'secrets-store.csi.k8s.io'
      - 'failed for volume "secrets-store'
      - 'nodePublishSecretRef secret is not set'
      - 'could not find clientid in secrets'
      - 'could not find clientsecret in secrets'
    unless:
      - 'attach failed for volume'
      - 'failed to provision volume'
      - 'pull image'
    summary:
      en: >-
        The Azure Key Vault provider cannot sign in, likely because the SecretProviderClass
        specifies the wrong identity or no identity.
      ja: Azure Key Vault プロバイダーがサインインできません。SecretProviderClass の ID が誤っているか、指定されていない可能性があります。
    confirm:
      command: az vmss identity show -g RESOURCE_GROUP -n VMSS_NAME
      en: >-
        Compare the scale set's client IDs with userAssignedIdentityID. Replace RESOURCE_GROUP and
        VMSS_NAME with the node's resource group and scale set.
      ja: ノードのリソースグループとスケールセットを指定します。クライアント ID を userAssignedIdentityID と比較します。
    fix:
      en: >-
        For workload identity, set clientID. For a VM identity, set useVMManagedIdentity: "true" and
        set userAssignedIdentityID to one of the scale set's client IDs, such as that of the AKS
        add-on. For a service principal, put a valid clientid and clientsecret in the
        nodePublishSecretRef Secret.
      ja: >-
        ワークロード ID の場合は、clientID を設定します。VM の ID の場合は、useVMManagedIdentity: "true" とし、userAssignedIdentityID に AKS アドオンの ID などスケールセットのクライアント ID を設定します。サービスプリンシパルの場合は、nodePublishSecretRef の Secret に有効な clientid と clientsecret を設定します。
    risk:
      en: Any pod that can reach a VM's metadata service can use the VM's identity.
      ja: VM のメタデータサービスに接続できる Pod は、どれもその VM の ID を使えます。
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/08205d2f0073446a066ea7b01dc9815cd400fc58/support/azure/azure-kubernetes/extensions/troubleshoot-key-vault-csi-secrets-store-csi-driver.md
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1133
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1356
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/pkg/auth/auth.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: failed to mount objects, error: failed
        to get objectType:secret, objectName:db, objectVersion:: adal: Refresh request failed.
        Status Code = '400'. Response body: {"error":"invalid_request","error_description":"Identity
        not found"}
    near_misses:
      - >-
        ManagedIdentityCredential authentication failed: Identity not found
      - >-
        aks-secrets-store-csi-driver-x7k2p 3/3 Running web: Identity not found
