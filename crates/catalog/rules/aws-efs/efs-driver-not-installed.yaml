operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'waiting for a volume to be created*external provisioner "efs.csi.aws.com"'
  - 'waiting for a volume to be created*external provisioner ''efs.csi.aws.com'''
  - 'waiting for a volume to be created*external provisioner "example.com/aws-efs"'
summary:
  en: >-
    No EFS volume is being provisioned, likely because the EFS CSI controller is not installed or
    not running.
  ja: EFS ボリュームがプロビジョニングされていません。EFS CSI コントローラーが未インストールか、動作していない可能性があります。
explanation:
  en: >-
    The CSIDriver object can exist without the controller. Fargate supports only static
    provisioning. This event is normal if provisioning succeeds within seconds. If the message names
    example.com/aws-efs, the StorageClass uses the retired efs-provisioner, whose pod must be
    running with the same provisioner name and with RBAC permissions.
  ja: コントローラーがなくても CSIDriver オブジェクトは存在することがあります。Fargate は静的プロビジョニングだけに対応しています。数秒でプロビジョニングが成功するなら、このイベントは正常です。example.com/aws-efs は廃止された efs-provisioner のもので、その Pod が同じプロビジョナー名と RBAC 権限で動いている必要があります。
confirm:
  command: kubectl get pods -A -l app=efs-csi-controller
  en: >-
    Check whether the controller pods exist. If there are none, the controller is missing.
    Otherwise, read the logs of the csi-provisioner and efs-plugin containers.
  ja: Pod がなければコントローラーがありません。Pod があれば csi-provisioner と efs-plugin のログを確認します。
fix:
  en: >-
    Install the aws-efs-csi-driver add-on or Helm chart, and give efs-csi-controller-sa a role with
    AmazonEFSCSIDriverPolicy. On Fargate, create a static PV. For example.com/aws-efs, make the
    provisioner's PROVISIONER_NAME environment variable match the StorageClass, or migrate to the
    CSI driver.
  ja: aws-efs-csi-driver のアドオンまたは Helm チャートをインストールし、AmazonEFSCSIDriverPolicy 付きのロールを efs-csi-controller-sa に割り当てる。Fargate では静的な PV を作成します。example.com/aws-efs の場合は、プロビジョナーの環境変数 PROVISIONER_NAME を StorageClass に合わせるか、CSI ドライバーに移行します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/install.md
  - https://github.com/kubernetes-retired/external-storage/issues/1177
  - https://github.com/kubernetes-retired/external-storage/issues/953
  - https://github.com/kubernetes-retired/external-storage/issues/340
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "efs.csi.aws.com" or manually
    created by system administrator
  - >-
    Waiting for a volume to be created either by the external provisioner 'efs.csi.aws.com' or
    manually by the system administrator.
near_misses:
  - >-
    External provisioner is provisioning volume for claim "default/efs-claim"
