operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'waiting for a volume to be created*external provisioner "ebs.csi.aws.com"'
  - 'waiting for a volume to be created*external provisioner ''ebs.csi.aws.com'''
summary:
  en: >-
    No EBS volume is being provisioned, likely because the EBS CSI driver is not installed or not
    running.
  ja: EBS ボリュームがプロビジョニングされていません。EBS CSI ドライバーが未インストールか、動作していない可能性があります。
explanation:
  en: >-
    A working driver usually provisions a volume within seconds. Since Kubernetes 1.23, even the gp2
    StorageClass needs the EBS CSI driver, which EKS does not install by default. An installed
    driver can also fail to start if its controller has no IAM credentials. EKS Auto Mode has its
    own driver, which ignores requests for ebs.csi.aws.com.
  ja: ドライバーが正常なら、通常は数秒でプロビジョニングされます。Kubernetes 1.23 以降は gp2 StorageClass にも EBS CSI ドライバーが必要ですが、EKS は既定ではインストールしません。インストール済みでも、コントローラーに IAM 認証情報がないと起動できないことがあります。EKS Auto Mode には独自のドライバーがあり、ebs.csi.aws.com への要求は処理しません。
confirm:
  command: kubectl get pods -A -l app=ebs-csi-controller
  en: >-
    Check whether the driver's controller pods are running. If there are none, the driver is not
    installed. If they are failing, read the log of their ebs-plugin container.
  ja: ドライバーのコントローラーの Pod が実行中か確認します。Pod がなければ、ドライバーはインストールされていません。Pod が失敗している場合は、ebs-plugin コンテナのログを確認します。
fix:
  en: >-
    Install the aws-ebs-csi-driver EKS add-on or Helm chart, and give ebs-csi-controller-sa an IAM
    role with AmazonEBSCSIDriverPolicy through Pod Identity or IRSA. On EKS Auto Mode, use a
    StorageClass with the provisioner ebs.csi.eks.amazonaws.com instead.
  ja: aws-ebs-csi-driver の EKS アドオンまたは Helm チャートをインストールし、Pod Identity か IRSA で AmazonEBSCSIDriverPolicy 付きの IAM ロールを ebs-csi-controller-sa に割り当てる。EKS Auto Mode では、代わりにプロビジョナーが ebs.csi.eks.amazonaws.com の StorageClass を使います。
lesson: volumes
sources:
  - https://github.com/awslabs/cdk-eks-blueprints/issues/561
  - https://github.com/SigNoz/charts/issues/621
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually
    created by system administrator
  - >-
    Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or
    manually by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "example.com/other" or
    manually created by system administrator
