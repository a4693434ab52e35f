title: rpc error…The user is not authorized
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'code = PermissionDenied'
  - 'not authorized'
  - 'NotAuthorized'
  - 'AuthorizationFailed'
  - 'authorization failed'
  - 'Access Denied'
  - 'AccessDenied'
  - '403 Forbidden'
  - 'Forbidden.RAM'
  - 'insufficient permission'
  - 'insufficient privileges'
  - 'does not have permission'
  - 'status code: 403'
  - 'StatusCode: 403'
  - 'StatusCode=403'
  - 'status code 403'
  - 'googleapi: Error 403'
  - 'but got 403'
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
    The storage backend denied the request, likely because the driver's account lacks a permission.
  ja: ストレージシステムがリクエストを拒否しました。ドライバーのアカウントに権限が不足している可能性があります。
explanation:
  en: >-
    The backend accepts the credentials, but no role or policy allows this action on this resource,
    or a policy denies it. Most backends answer with HTTP 403. Other operations can still work,
    because snapshots and expansion often need their own permissions. The driver may also be using
    another identity than you expect, such as the node's, or connecting from an address that is not
    allowed.
  ja: 認証情報は受け付けられていますが、このリソースへのこの操作を許可するロールやポリシーがないか、ポリシーが拒否しています。多くのストレージシステムは HTTP 403 を返します。スナップショットや拡張には別の権限が必要なことが多いため、ほかの操作は成功する場合があります。ドライバーがノードの ID など想定外の ID を使っている場合や、許可されていないアドレスから接続している場合もあります。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the identity and the action that were rejected. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's controller pod. For a mount error, use the node
    plugin pod instead.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。拒否された ID と操作を確認します。
fix:
  en: >-
    Grant the driver's account the denied action, using the role or policy in the driver's
    documentation, not an administrator role. Kubernetes retries automatically.
  ja: 拒否された操作をドライバーのアカウントに許可します。管理者のロールではなく、ドライバーのドキュメントにあるロールやポリシーを使います。Kubernetes が自動的に再試行します。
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
    Failed to create snapshot: failed to take snapshot of the volume r014-4ea5: "rpc error: code =
    Internal desc = {Code: InternalError, BackendError: The user is not authorized, RC:500}"
near_misses:
  - >-
    Failed to pull image "app:1": 401 Unauthorized
causes:
  - id: ebs-iam-permission-denied
    driver: aws-ebs
    title: 'UnauthorizedOperation: You are not authorized to perform this operation'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'UnauthorizedOperation'
      - 'not authorized to perform: ec2:'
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
      - 'failed to provision volume'
      - 'perform: ec2:CreateVolume'
      - 'perform: ec2:AttachVolume'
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
      - 'RunInstances'
      - 'CreateFleet'
      - 'NetworkInterface'
      - 'SecurityGroup'
      - 'TencentCloud'
    summary:
      en: EC2 denied the EBS volume request because the driver's IAM role lacks permission.
      ja: EBS ドライバーが使う IAM ロールに権限がないため、EC2 が EBS ボリュームの操作を拒否しました。
    confirm:
      command: kubectl describe pods -n kube-system -l app=ebs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
      en: >-
        If the command prints nothing, the controller uses the node role or static keys. If its role
        has AmazonEBSCSIDriverPolicyV2, check that the volume has the tag
        ebs.csi.aws.com/cluster=true.
      ja: 何も表示されない場合、コントローラーはノードのロールか静的なキーを使っています。ロールに AmazonEBSCSIDriverPolicyV2 がある場合は、ボリュームにタグ ebs.csi.aws.com/cluster=true があるか確認します。
    fix:
      en: Attach the driver's policy to the controller's IAM role.
      ja: コントローラーの IAM ロールに、ドライバーのポリシーをアタッチします。
      command: aws iam attach-role-policy --role-name ROLE_NAME --policy-arn arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/ebs-csi-controller -n kube-system
      - en: If the controller uses the node role, give it its own role instead.
        ja: コントローラーがノードのロールを使っている場合は、代わりに専用のロールを割り当てます。
        alternative: true
        command: eksctl create iamserviceaccount --cluster CLUSTER_NAME --namespace kube-system --name ebs-csi-controller-sa --attach-policy-arn arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy --override-existing-serviceaccounts --approve
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/ebs-csi-controller -n kube-system
    risk:
      en: Do not attach the policy to the node role, which other pods can use.
      ja: ノードのロールはほかの Pod も使えるため、ポリシーをアタッチしないでください。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1449
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: UnauthorizedOperation: You are
        not authorized to perform this operation. Encoded authorization failure message: abc
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could
        not attach volume "vol-0abc" to node "i-0def": could not attach volume "vol-0abc" to node
        "i-0def": UnauthorizedOperation: You are not authorized to perform this operation.
    near_misses:
      - >-
        UnauthorizedOperation: You are not authorized to perform this operation. ec2:RunInstances
      - >-
        failed to provision volume with StorageClass "cbs": [TencentCloudSDKError]
        Code=UnauthorizedOperation
  - id: ebs-iam-explicit-deny
    driver: aws-ebs
    title: 'is not authorized to perform: ec2:CreateVolume…with an explicit deny'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'not authorized to perform: ec2:*with an explicit deny'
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
      - 'failed to provision volume'
      - 'perform: ec2:CreateVolume'
      - 'perform: ec2:AttachVolume'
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
      - 'RunInstances'
      - 'CreateFleet'
      - 'NetworkInterface'
      - 'SecurityGroup'
      - 'TencentCloud'
    overrides:
      - ebs-iam-permission-denied
    summary:
      en: EC2 rejected the EBS volume request because an AWS policy explicitly denies it.
      ja: AWS のポリシーが明示的に拒否しているため、EC2 が EBS ボリュームの操作を拒否しました。
    confirm:
      command: kubectl get storageclass STORAGE_CLASS -o yaml
      en: >-
        Compare the StorageClass's parameters with the conditions of the policy that denies the
        request. The error message says which type of policy it is.
      ja: StorageClass のパラメーターを、要求を拒否しているポリシーの条件と比べます。ポリシーの種類はエラーメッセージに表示されます。
    fix:
      en: >-
        Ask your AWS administrator which condition the request violates. If it requires encryption
        or tags, recreate the PVC with a new StorageClass that sets encrypted or tagSpecification_1.
      ja: リクエストがどの条件に違反しているかを AWS の管理者に確認します。暗号化やタグが必要な場合は、encrypted や tagSpecification_1 を設定した新しい StorageClass で PVC を作り直します。
      by_hand: [recreate-pvc]
    risk:
      en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
      ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1881
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: UnauthorizedOperation: You are
        not authorized to perform this operation. User:
        arn:aws:sts::111122223333:assumed-role/ebs-csi/1 is not authorized to perform:
        ec2:CreateVolume on resource: arn:aws:ec2:us-east-1:111122223333:volume/* with an explicit
        deny in a service control policy.
    near_misses:
      - >-
        could not create volume in EC2: UnauthorizedOperation: User:
        arn:aws:sts::111122223333:assumed-role/node/i-0def is not authorized to perform:
        ec2:CreateVolume because no identity-based policy allows the ec2:CreateVolume action.
  - id: efs-iam-permission-denied
    driver: aws-efs
    title: Access Denied. Please ensure you have the right AWS permissions
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Access Denied. Please ensure you have the right AWS permissions'
      - 'not authorized to perform: elasticfilesystem:CreateAccessPoint'
      - 'not authorized to perform: elasticfilesystem:TagResource'
      - 'not authorized to perform: elasticfilesystem:DescribeAccessPoints'
      - 'Please verify role has the correct AWS permissions for cross account mount'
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
    summary:
      en: >-
        EFS denied the request because the IAM role that the EFS CSI controller uses lacks
        permission.
      ja: EFS CSI コントローラーが使う IAM ロールに権限がないため、EFS が要求を拒否しました。
    confirm:
      command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
      en: >-
        Check whether the controller has its own IAM role. If the command prints nothing, no role is
        assigned. Otherwise, check that role's permissions.
      ja: コントローラーに専用の IAM ロールがあるか確認します。何も出力されなければ、ロールが割り当てられていません。出力があれば、そのロールの権限を確認します。
    fix:
      en: Attach the driver's policy to the controller's IAM role.
      ja: コントローラーの IAM ロールに、ドライバーのポリシーをアタッチします。
      command: aws iam attach-role-policy --role-name ROLE_NAME --policy-arn arn:aws:iam::aws:policy/service-role/AmazonEFSCSIDriverPolicy
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/efs-csi-controller -n kube-system
      - en: If the controller uses the node role, give it its own role instead.
        ja: コントローラーがノードのロールを使っている場合は、代わりに専用のロールを割り当てます。
        alternative: true
        command: eksctl create iamserviceaccount --cluster CLUSTER_NAME --namespace kube-system --name efs-csi-controller-sa --attach-policy-arn arn:aws:iam::aws:policy/service-role/AmazonEFSCSIDriverPolicy --override-existing-serviceaccounts --approve
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/efs-csi-controller -n kube-system
    risk:
      en: Do not attach the policy to the node role, which other pods can use.
      ja: ノードのロールはほかの Pod も使えるため、ポリシーをアタッチしないでください。
    sources:
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/359
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/iam-policy-create.md
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "efs-sc": rpc error: code = Unauthenticated
        desc = Access Denied. Please ensure you have the right AWS permissions: Access denied
    near_misses:
      - >-
        Access Denied: bucket backups
  - id: mountpoint-s3-access-denied
    driver: aws-s3
    title: 'initial ListObjectsV2 failed for bucket…Forbidden: Access Denied'
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'initial ListObjectsV2 failed*Forbidden'
    summary:
      en: >-
        Mountpoint for S3 cannot mount the bucket, likely because its IAM role lacks s3:ListBucket
        on it.
      ja: Mountpoint for S3 がバケットをマウントできません。IAM ロールにそのバケットの s3:ListBucket がない可能性があります。
    confirm:
      command: kubectl describe serviceaccount -n kube-system s3-csi-driver-sa
      en: >-
        Compare the role in the service account's annotation with any role in the error, and check
        that the role's policy allows access to the bucket.
      ja: アノテーションのロールをエラーにあるロールと比較し、そのバケットに対するポリシーを確認します。
    fix:
      en: >-
        Let the role of s3-csi-driver-sa (the workload's if authenticationSource is pod) read the
        bucket. For writes, add s3:PutObject and s3:AbortMultipartUpload. Any bucket or VPC endpoint
        policy must allow the role too.
      ja: s3-csi-driver-sa のロール(authenticationSource が pod の場合はワークロードのロール)に、バケットの読み取りを許可します。書き込むには、s3:PutObject と s3:AbortMultipartUpload を追加します。バケットポリシーや VPC エンドポイントポリシーがある場合は、そこでもロールを許可します。
      command: aws iam put-role-policy --role-name ROLE_NAME --policy-name mountpoint-BUCKET_NAME --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["s3:ListBucket","s3:GetObject"],"Resource":["arn:aws:s3:::BUCKET_NAME","arn:aws:s3:::BUCKET_NAME/*"]}]}'
    values:
      BUCKET_NAME: 'failed for bucket * in region'
    risk:
      en: Every S3 volume that uses the driver's role gets this access.
      ja: ドライバーのロールを使うすべての S3 ボリュームが、この権限を得ます。
    sources:
      - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/409
      - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/185
      - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/CONFIGURATION.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not
        mount "my-bucket": Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2
        failed for bucket my-bucket in region us-east-1 1: Client error 2: Forbidden: Access Denied
    near_misses:
      - >-
        An error occurred (AccessDenied) when calling the ListObjectsV2 operation: Access Denied
  - id: azure-role-missing
    driver: azure
    title: does not have authorization to perform action
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'does not have authorization to perform action'
      - 'does not have permission to perform action*linked scope'
      - 'with object id*does not have permission to perform action*linked scope'
      - 'LinkedAuthorizationFailed'
      - 'ERROR CODE: AuthorizationFailed'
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
        The Azure volume operation failed because the cluster's identity lacks an Azure role
        assignment.
      ja: Azure のボリューム操作に失敗しました。クラスターの ID に必要な Azure のロールが割り当てられていません。
    confirm:
      command: az role assignment list --all --assignee OBJECT_ID -o table
      en: >-
        Check whether any of the identity's roles allows the action on the scope that the message
        names. Use the object ID in the message (OBJECT_ID).
      ja: メッセージにあるオブジェクト ID(OBJECT_ID)を指定します。示されたスコープでそのアクションを許可するロールがなければ、これが原因です。
    fix:
      en: >-
        Assign a role to the object ID in the message, and wait a few minutes. For a disk, SCOPE is
        its resource group. Use Storage Account Contributor for a storage account, Network
        Contributor for a subnet, or Reader for a disk encryption set.
      ja: メッセージにあるオブジェクト ID にロールを割り当て、数分待ちます。ディスクの場合、SCOPE はそのリソースグループです。ストレージアカウントには Storage Account Contributor、サブネットには Network Contributor、ディスク暗号化セットには Reader を使います。
      command: az role assignment create --assignee OBJECT_ID --role Contributor --scope SCOPE
    values:
      OBJECT_ID: "with object id '*' does not have"
    risk:
      en: Contributor lets the cluster change or delete anything in the scope.
      ja: Contributor を割り当てると、クラスターがスコープ内のすべてを変更、削除できます。
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/2609
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1057
    examples:
      - >-
        failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc
        = HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The
        client '1111' with object id '1111' does not have authorization to perform action
        'Microsoft.Compute/disks/write' over scope
        '/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c' or the
        scope is invalid."}}
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = Volume
        not found, failed with error: HTTPStatusCode: 403, RawError:
        {"error":{"code":"AuthorizationFailed","message":"The client '1111' with object id '1111'
        does not have authorization to perform action 'Microsoft.Compute/disks/read' over scope
        '/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c' or the
        scope is invalid."}}
      - >-
        failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal
        desc = HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The
        client '1111' with object id '1111' does not have authorization to perform action
        'Microsoft.Storage/storageAccounts/read' over scope '/subscriptions/0000/resourceGroups/rg'
        or the scope is invalid."}}
    near_misses:
      - >-
        Error syncing load balancer: The client '1111' does not have authorization to perform action
        'Microsoft.Network/virtualNetworks/subnets/read'
  - id: gce-pd-permission-denied
    driver: gce-pd
    title: Required 'compute.disks.create' permission for
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Required ''compute.disks.*'' permission'
      - 'Required ''compute.snapshots.useReadOnly'' permission'
      - 'disk*Error 403: Insufficient Permission'
      - 'provision*googleapi: Error 403: Insufficient Permission'
      - 'attach*Required ''compute.*'' permission'
      - 'Required ''compute.instances.attachDisk'' permission'
      - 'attach*grant you the iam.serviceAccountUser role'
    context:
      - 'pvc-'
      - 'pd.csi.storage.gke.io'
      - 'gce-pd'
      - 'failed to provision volume'
      - 'AttachVolume'
      - 'rpc error*/disks/'
      - 'failed to attach'
    summary:
      en: >-
        Compute Engine denied the disk request because the driver's Google service account lacks an
        IAM permission or access scope.
      ja: ドライバーの Google サービスアカウントに IAM 権限またはアクセススコープがないため、Compute Engine がディスクの操作を拒否しました。
    confirm:
      command: gcloud projects get-iam-policy PROJECT_ID
      en: >-
        Check the roles of the driver's Google service account, which on GKE ends in
        @container-engine-robot.iam.gserviceaccount.com. Replace PROJECT_ID with the project in the
        message.
      ja: メッセージにあるプロジェクトを指定し、ドライバーのアカウントのロールを確認します。GKE では @container-engine-robot.iam.gserviceaccount.com で終わるアカウントです。
    fix:
      en: On GKE, give the service agent its role back.
      ja: GKE では、サービスエージェントにロールを付与し直します。
      command: gcloud projects add-iam-policy-binding PROJECT_ID --member serviceAccount:service-PROJECT_NUMBER@container-engine-robot.iam.gserviceaccount.com --role roles/container.serviceAgent
    then:
      - en: >-
          A self-managed driver instead needs roles/compute.storageAdmin,
          roles/iam.serviceAccountUser, and compute.instances.get, attachDisk and detachDisk. With
          VM credentials, it also needs the compute-rw scope.
        ja: 自己管理のドライバーには、代わりに roles/compute.storageAdmin、roles/iam.serviceAccountUser と、compute.instances.get、attachDisk、detachDisk が必要です。VM の認証情報を使う場合は、compute-rw スコープも必要です。
        alternative: true
        risky: true
    risk:
      en: roles/compute.storageAdmin allows deleting any disk in the project.
      ja: roles/compute.storageAdmin があると、プロジェクトのどのディスクも削除できます。
    sources:
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/docs/kubernetes/user-guides/driver-install.md
      - https://github.com/kubernetes/kops/issues/13425
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/794
      - https://github.com/kubernetes/kubernetes/issues/23517
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/85
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1314
    examples:
      - >-
        Reason: forbidden, Message: Required 'compute.disks.create' permission for
        'projects/demo/zones/europe-north1-a/disks/pvc-1f0c'
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Unknown desc =
        googleapi: Error 403: Required 'compute.disks.get' permission for
        'projects/demo/zones/europe-west3-a/disks/data'
    near_misses:
      - >-
        googleapi: Error 403: Required 'compute.firewalls.create' permission for
        'projects/demo/global/firewalls/k8s'
      - >-
        Error creating instance: Ask a project owner to grant you the iam.serviceAccountUser role on
        the service account.
  - id: gcs-fuse-permission-denied
    driver: gcs-fuse
    title: does not have storage.objects.list access
    operation: mount
    persistence: permanent
    confidence: certain
    patterns:
      - 'does not have storage.objects.list access'
      - 'Permission ''storage.objects.list'' denied'
      - 'failed to get GCS bucket*Error 403'
      - 'CreateChildFile*googleapi: Error 403: Access denied'
    context:
      - 'failed to get GCS bucket'
      - 'gcsfuse'
      - 'MountVolume'
      - 'CreateChildFile'
    summary:
      en: >-
        Cloud Storage FUSE was denied access because the pod's identity has no IAM permission to
        list or write to the bucket.
      ja: Pod の ID にバケットの一覧表示または書き込みの IAM 権限がないため、Cloud Storage FUSE のアクセスが拒否されました。
    confirm:
      command: gcloud storage buckets get-iam-policy gs://BUCKET_NAME
      en: >-
        Check whether the bucket's IAM policy lists the pod's namespace and ServiceAccount, or the
        Google service account that it impersonates. Use the bucket in the message (BUCKET_NAME).
      ja: メッセージにあるバケットを指定します。Pod の Namespace と ServiceAccount、またはその借用先の Google サービスアカウントを探します。
    fix:
      en: Let the pod's service account read the bucket. For writes, use roles/storage.objectUser.
      ja: Pod のサービスアカウントにバケットの読み取りを許可します。書き込むには roles/storage.objectUser を使います。
      command: gcloud storage buckets add-iam-policy-binding gs://BUCKET_NAME --role roles/storage.objectViewer --member principal://iam.googleapis.com/projects/PROJECT_NUMBER/locations/global/workloadIdentityPools/PROJECT_ID.svc.id.goog/subject/ns/NAMESPACE/sa/SERVICE_ACCOUNT
    values:
      BUCKET_NAME: 'failed to get GCS bucket "*"'
    risk:
      en: Every pod that uses the service account gets this access.
      ja: そのサービスアカウントを使うすべての Pod が、この権限を得ます。
    sources:
      - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
      - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/issues/142
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : rpc error: code = PermissionDenied desc =
        failed to get GCS bucket "demo": googleapi: Error 403: Caller does not have
        storage.objects.list access to the Google Cloud Storage bucket.
      - >-
        CreateFile: permission denied, CreateChildFile: error in closing writer : googleapi: Error
        403: Access denied., forbidden
    near_misses:
      - >-
        AccessDeniedException: 403 Caller does not have storage.objects.list access to the Google
        Cloud Storage bucket.
  - id: vsphere-no-permission
    driver: vsphere
    title: 'failed to get shared datastores in kubernetes cluster. Error: NoPermission'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Error: NoPermission'
      - 'ServerFaultCode: NoPermission'
      - 'ServerFaultCode: Permission to perform this operation was denied'
      - 'provision volume with StorageClass "*": NoPermission'
    context:
      - 'csi.vsphere'
      - 'vsphere-csi'
      - 'vsphere-volume'
      - 'provision volume'
      - 'create volume'
      - 'shared datastores'
      - 'AttachVolume'
      - 'failed to attach disk'
    overrides:
      - vsphere-no-shared-datastore
    confirm:
      command: govc permissions.ls INVENTORY_PATH
      en: >-
        As an administrator, check that the driver's user has a role on each object. Replace
        INVENTORY_PATH with /, then with the paths of the datastore, a host and a node VM.
      ja: 管理者として、/、データストア、ホスト、ノードの VM に対して実行します。それぞれにドライバーのユーザーのロールがあるか確認します。
    fix:
      en: >-
        Assign the roles in the driver's documentation: CNS-SEARCH-AND-SPBM on the vCenter root,
        CNS-DATASTORE on the datastores, CNS-VM on the node VMs, and Read-only on their hosts,
        clusters and datacenter.
      ja: ドライバーのドキュメントにあるロールを割り当てます。vCenter のルートに CNS-SEARCH-AND-SPBM、データストアに CNS-DATASTORE、ノードの VM に CNS-VM、そのホスト、クラスター、データセンターに読み取り専用のロールが必要です。
    risk:
      en: >-
        Granting the CNS-DATASTORE role allows the user to change any file on a datastore, so limit
        it to the cluster's datastores.
      ja: CNS-DATASTORE があるとデータストア上のどのファイルも変更できるため、クラスターが使うデータストアに限定してください。
    sources:
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/2fb20b7cd/docs/book/driver-deployment/prerequisites.md
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/350
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/101
      - https://github.com/vmware-archive/kubernetes-archived/issues/505
      - https://github.com/stefanvangastel/vsphere-cpi-csi-helm/issues/8
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
        failed to get shared datastores in kubernetes cluster. Error: NoPermission
      - >-
        failed to attach disk: "63d4e68c" with node: "worker0" err ServerFaultCode: NoPermission
    near_misses:
      - >-
        vsphere_virtual_machine.web: ServerFaultCode: Permission to perform this operation was
        denied.
  - id: secrets-store-azure-access-denied
    driver: secrets-store
    title: does not have secrets get permission on key vault
    operation: mount
    persistence: permanent
    confidence: certain
    patterns:
      - 'does not have secrets get permission'
      - 'does not have keys get permission'
      - 'does not have certificates get permission'
      - 'Caller is not authorized to perform action on resource'
      - 'ForbiddenByRbac'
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
        Azure Key Vault denied the secrets mount because the identity has no role or access policy
        to read the object.
      ja: Azure Key Vault がシークレットのマウントを拒否しました。ID にオブジェクトを読み取るロールやアクセスポリシーがありません。
    confirm:
      command: az keyvault show -n VAULT_NAME --query properties.enableRbacAuthorization
      en: >-
        Check whether the vault uses Azure RBAC. If the command prints true, the identity needs a
        role; otherwise, it needs an access policy. Use the vault in the message (VAULT_NAME).
      ja: メッセージのキーコンテナーを指定します。true ならロールが、それ以外ならアクセスポリシーが必要です。
    fix:
      en: >-
        Give the identity (oid in the message) a role on the vault, and wait a few minutes. For
        certificates or keys, use Certificate User or Crypto User.
      ja: キーコンテナーのロールを ID(メッセージの oid)に割り当て、数分待ちます。証明書やキーには、Certificate User や Crypto User を使います。
      command: az role assignment create --assignee OBJECT_ID --role 'Key Vault Secrets User' --scope VAULT_RESOURCE_ID
    then:
      - en: >-
          If the message says "does not have … get permission", the vault uses access policies. Add
          Get to the identity's policy instead.
        ja: メッセージに「does not have … get permission」とある場合、キーコンテナーはアクセスポリシーを使っています。代わりに、その ID のポリシーに Get を追加します。
        alternative: true
    values:
      VAULT_NAME: "permission on key vault '*;location="
    risk:
      en: Every pod that uses the identity can then read all of the vault's secrets.
      ja: その ID を使うすべての Pod が、キーコンテナーのすべてのシークレットを読めるようになります。
    sources:
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/945
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/1328
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: failed to mount objects, error: failed
        to get objectType:secret, objectName:db, objectVersion:: Status=403 Code="Forbidden"
        Message="The user, group or application 'appid=1111;oid=2222' does not have secrets get
        permission on key vault 'kv;location=eastus'."
    near_misses:
      - >-
        Azure.RequestFailedException: Caller is not authorized to perform action on resource.
  - id: secrets-store-gcp-denied
    driver: secrets-store
    title: Permission 'iam.serviceAccounts.getAccessToken' denied on resource
    operation: mount
    persistence: permanent
    confidence: likely
    patterns:
      - 'secretmanager.versions.access'' denied'
      - 'iam.serviceAccounts.getAccessToken'' denied'
      - 'unable to obtain workload identity auth*PermissionDenied'
    context:
      - 'secrets store object'
      - 'secretproviderclass'
      - 'failed to get objectType'
      - 'failed to process mount request'
      - 'error making mount request'
      - 'failed to mount objects'
      - 'Failure getting secret values'
      - 'unable to obtain auth for mount'
      - 'secrets-store.csi.k8s.io'
      - 'failed for volume "secrets-store'
    summary:
      en: >-
        Google Cloud denied the secrets mount, likely because the pod's identity lacks a Secret
        Manager or Workload Identity role.
      ja: Google Cloud がシークレットのマウントを拒否しました。Pod の ID に Secret Manager または Workload Identity のロールがない可能性があります。
    confirm:
      command: gcloud secrets get-iam-policy SECRET_NAME
      en: >-
        Check whether the pod's identity has the accessor role on the secret or on the project.
        Replace SECRET_NAME with the secret in resourceName.
      ja: resourceName のシークレットを指定します。Pod の ID に、ここかプロジェクトでアクセス権があるかを確認します。
    fix:
      en: >-
        Let the pod's service account, or the Google service account that it acts as, read the
        secret.
      ja: Pod のサービスアカウント(Google サービスアカウントとして動作する場合はそのアカウント)に、シークレットの読み取りを許可します。
      command: gcloud secrets add-iam-policy-binding SECRET_NAME --role roles/secretmanager.secretAccessor --member principal://iam.googleapis.com/projects/PROJECT_NUMBER/locations/global/workloadIdentityPools/PROJECT_ID.svc.id.goog/subject/ns/NAMESPACE/sa/SERVICE_ACCOUNT
    then:
      - en: >-
          If the message says getAccessToken, let the pod's service account act as the Google
          service account.
        ja: メッセージに getAccessToken とある場合は、Pod のサービスアカウントが Google サービスアカウントとして動作できるようにします。
        command: gcloud iam service-accounts add-iam-policy-binding GOOGLE_ACCOUNT_EMAIL --role roles/iam.workloadIdentityUser --member 'serviceAccount:PROJECT_ID.svc.id.goog[NAMESPACE/SERVICE_ACCOUNT]'
    risk:
      en: Every pod that uses the service account gets this access.
      ja: そのサービスアカウントを使うすべての Pod が、この権限を得ます。
    sources:
      - https://github.com/GoogleCloudPlatform/secrets-store-csi-driver-provider-gcp/issues/198
      - https://github.com/GoogleCloudPlatform/secrets-store-csi-driver-provider-gcp/blob/0077988/auth/auth.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: rpc error: code = PermissionDenied
        desc = unable to obtain auth for mount: unable to obtain workload identity auth: Permission
        'iam.serviceAccounts.getAccessToken' denied on resource (or it may not exist).
    near_misses:
      - >-
        Error reading SecretVersion: googleapi: Error 403: Permission
        'secretmanager.versions.access' denied
  - id: velero-snapshot-permission-denied
    driver: velero
    title: error getting volume info…UnauthorizedOperation
    operation: snapshot
    persistence: permanent
    confidence: certain
    patterns:
      - 'error getting volume info*UnauthorizedOperation'
      - 'error getting volume info*Error 403: Required ''compute.'
      - 'error taking snapshot of volume*UnauthorizedOperation'
      - 'error taking snapshot of volume*Error 403: Required ''compute.'
      - 'error executing PVAction*UnauthorizedOperation'
      - 'error executing PVAction*Error 403: Required ''compute.'
    overrides:
      - gce-pd-permission-denied
      - ebs-iam-permission-denied
      - ebs-iam-explicit-deny
    summary:
      en: >-
        Velero cannot snapshot or restore the volume because its cloud identity lacks an IAM
        permission for disks or snapshots.
      ja: クラウドの ID にディスクやスナップショットの IAM 権限がないため、Velero がボリュームのスナップショットや復元を実行できません。
    confirm:
      command: kubectl describe deployment velero -n velero
      en: >-
        Check which service account and credentials Secret Velero uses, then review that identity's
        permissions.
      ja: Velero が使う ServiceAccount と認証情報の Secret を調べ、その ID の権限を確認します。
    fix:
      en: >-
        Grant that identity the policy in the Velero plugin's README, including ec2:DescribeVolumes,
        CreateSnapshot, CreateVolume and CreateTags on AWS, or the compute.disks and
        compute.snapshots permissions in the disk's project on Google Cloud. Then try again.
      ja: Velero プラグインの README にあるポリシーをその ID に付与します。AWS では ec2:DescribeVolumes、CreateSnapshot、CreateVolume、CreateTags など、Google Cloud ではディスクのプロジェクトでの compute.disks と compute.snapshots の権限が必要です。その後、再実行します。
    risk:
      en: >-
        A backup whose snapshot failed has no data for this volume. Keep older backups until a new
        one completes.
      ja: スナップショットに失敗したバックアップには、このボリュームのデータがありません。新しいバックアップが完了するまで、古いものを残してください。
    sources:
      - https://github.com/velero-io/velero/issues/7124
      - https://github.com/velero-io/velero/issues/2891
      - https://github.com/velero-io/velero/issues/5670
      - https://github.com/velero-io/velero/issues/2998
      - https://github.com/velero-io/velero-plugin-for-gcp/issues/26
    examples:
      - >-
        error getting volume info: rpc error: code = Unknown desc = UnauthorizedOperation: You are
        not authorized to perform this operation.
      - >-
        error getting volume info: rpc error: code = Unknown desc = googleapi: Error 403: Required
        'compute.disks.get' permission for 'projects/demo/zones/asia-south1-b/disks/pvc-1f0c',
        forbidden
    near_misses:
      - >-
        could not create volume in EC2: UnauthorizedOperation
