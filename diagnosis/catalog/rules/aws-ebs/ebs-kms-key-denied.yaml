title: 'failed to get an available volume in EC2: InvalidVolume.NotFound'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'failed to get an available volume in EC2: InvalidVolume.NotFound'
  - 'waiting for volume to create*InvalidVolume.NotFound'
  - 'Could not create volume*InvalidVolume.NotFound'
  - 'parameters on this idempotent request are inconsistent'
  - 'Could not create volume*IdempotentParameterMismatch'
  - 'CustomerKeyHasBeenRevoked'
  - 'encrypted volume was unable to access the KMS'
overrides:
  - ebs-volume-not-found
summary:
  en: >-
    The EBS volume cannot be created or attached, likely because the driver cannot use the KMS key
    that encrypts it.
  ja: 暗号化された EBS ボリュームを作成またはアタッチできません。ドライバーがその KMS キーを使えない可能性があります。
explanation:
  en: >-
    The driver may lack permission to use the key, or the key may be mistyped or disabled. EC2 then
    deletes a new volume just after creating it, so the driver reports that the volume does not
    exist. Retries can fail with IdempotentParameterMismatch, an error that also occurs when a
    request is retried in another zone.
  ja: ドライバーに権限がないか、キーの指定が誤っているか、キーが無効になっていることが考えられます。この場合 EC2 は新しいボリュームを削除するため、再試行では NotFound や冪等性パラメーターの不一致が報告されます。冪等性のエラーだけなら、別のゾーンでの再試行でも起こります。
confirm:
  command: aws kms describe-key --key-id KEY_ID
  en: >-
    Check that KeyState is Enabled. If it is PendingDeletion, cancel the deletion, or the data
    becomes unrecoverable. Replace KEY_ID with the StorageClass's kmsKeyId, or the key from aws ec2
    get-ebs-default-kms-key-id.
  ja: KeyState が Enabled か確認します。PendingDeletion の場合は、データを復元できなくなるため、削除を取り消してください。KEY_ID は、StorageClass の kmsKeyId か、aws ec2 get-ebs-default-kms-key-id が示すキーに置き換えます。
fix:
  en: >-
    Let the driver's IAM role use the key. The key must be enabled, its key policy must allow the
    role, and any kmsKeyId in the StorageClass must be its full ARN.
  ja: ドライバーの IAM ロールにキーの使用を許可します。キーが有効で、キーポリシーがそのロールを許可している必要があります。StorageClass に kmsKeyId を指定する場合は、完全な ARN にします。
  command: aws iam put-role-policy --role-name ROLE_NAME --policy-name ebs-csi-kms-KEY_ID --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["kms:CreateGrant","kms:Decrypt","kms:GenerateDataKeyWithoutPlaintext"],"Resource":"KEY_ARN"}]}'
then:
  - en: If the PVC stays Pending, recreate it.
    ja: PVC が Pending のままの場合は、作り直します。
risk:
  en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC を作り直すのは Pending の間だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1140
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1951
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/935
  - https://github.com/kubernetes/kubernetes/issues/62171
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
  - https://github.com/kubernetes-retired/kube-aws/issues/393
examples:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": failed to get an available volume in EC2: InvalidVolume.NotFound: The
    volume 'vol-0abc' does not exist.
  - >-
    rpc error: code = AlreadyExists desc = Could not create volume "pvc-1f0c": Parameters on this
    idempotent request are inconsistent with parameters used in previous request(s)
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": CustomerKeyHasBeenRevoked: Volume vol-0abc cannot be
    attached. The encrypted volume was unable to access the KMS master key.
near_misses:
  - >-
    Could not attach volume "vol-0abc" to node "i-0def": InvalidVolume.NotFound
