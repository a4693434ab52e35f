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
  en: >-
    EC2 rejected the EBS volume request because an AWS policy explicitly denies it.
  ja: AWS のポリシーが明示的に拒否しているため、EC2 が EBS ボリュームの操作を拒否しました。
explanation:
  en: >-
    A Deny statement overrides every Allow statement, so granting the driver more permissions does
    not help. The statement can be in a service control policy, a permissions boundary or a policy
    of the role. Organizations often deny volumes that are unencrypted or lack required tags.
  ja: Deny ステートメントはすべての Allow より優先されるため、ドライバーに権限を追加しても解決しません。このステートメントは、サービスコントロールポリシー、アクセス許可の境界、ロールのポリシーのいずれかにあります。暗号化されていないボリュームや必須のタグがないボリュームを拒否する組織がよくあります。
confirm:
  command: kubectl get storageclass STORAGE_CLASS -o yaml
  en: >-
    Compare the StorageClass's parameters with the conditions of the policy that denies the request.
    The error message says which type of policy it is.
  ja: StorageClass のパラメーターを、要求を拒否しているポリシーの条件と比べます。ポリシーの種類はエラーメッセージに表示されます。
fix:
  en: >-
    Ask your AWS administrator which condition the request violates. To meet a condition on new
    volumes, create a StorageClass with the required parameters, such as encrypted or
    tagSpecification_1, and recreate the Pending PVC with it. Otherwise, ask for the driver's role
    to be exempted from the policy.
  ja: 要求がどの条件に違反しているかを AWS の管理者に確認します。新しいボリュームに対する条件であれば、encrypted や tagSpecification_1 などの必要なパラメーターを指定した StorageClass を作成し、それを使って Pending の PVC を再作成します。それ以外の場合は、ドライバーのロールをポリシーの対象から外すよう依頼します。
risk:
  en: >-
    Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1881
examples:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: UnauthorizedOperation: You are not
    authorized to perform this operation. User: arn:aws:sts::111122223333:assumed-role/ebs-csi/1 is
    not authorized to perform: ec2:CreateVolume on resource:
    arn:aws:ec2:us-east-1:111122223333:volume/* with an explicit deny in a service control policy.
near_misses:
  - >-
    could not create volume in EC2: UnauthorizedOperation: User:
    arn:aws:sts::111122223333:assumed-role/node/i-0def is not authorized to perform:
    ec2:CreateVolume because no identity-based policy allows the ec2:CreateVolume action.
