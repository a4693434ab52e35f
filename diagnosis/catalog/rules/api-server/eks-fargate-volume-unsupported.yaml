title: 'Pod not supported on Fargate: volumes not supported'
operation: schedule
persistence: permanent
confidence: certain
patterns:
  - 'Pod not supported on Fargate*volumes not supported'
summary:
  en: >-
    EKS Fargate cannot run the pod because it uses a hostPath, an EBS volume or a PVC that was not
    yet bound to an EFS volume.
  ja: Pod が hostPath、EBS ボリューム、または EFS ボリュームに未バインドの PVC を使っているため、EKS Fargate で実行できません。
explanation:
  en: >-
    EFS is the only persistent storage that Fargate pods can mount. The Fargate scheduler also
    rejects a pod whose PVC is not Bound when the pod is created, and the pod can stay Pending after
    the PVC binds.
  ja: Fargate の Pod がマウントできる永続ストレージは EFS だけです。Fargate のスケジューラーは、作成時に PVC が Bound でない Pod も拒否し、その Pod は PVC のバインド後も Pending のままになることがあります。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check that each PVC is Bound and uses EFS.
  ja: 各 PVC が Bound で、EFS を使っていることを確認します。
fix:
  en: >-
    For EBS or hostPath, run the pod on an EC2 node group, outside the Fargate profile. Otherwise,
    create a static EFS PV and its PVC, wait until it is Bound, and recreate the Pending pod.
  ja: EBS や hostPath が必要な場合は、Fargate プロファイルの対象外にして EC2 のノードグループで Pod を実行します。それ以外の場合は、EFS の静的な PV と PVC を作成し、Bound になってから Pending の Pod を再作成します。
risk:
  en: >-
    If you switch to a new EFS volume, it starts empty, so keep any old PVC. EFS is not suitable for
    Prometheus or for many databases.
  ja: 新しい EFS ボリュームは空なので、古い PVC は残してください。EFS は Prometheus や多くのデータベースには適しません。
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/810
  - https://github.com/aws/aws-cdk/issues/23375
  - https://github.com/aws-ia/terraform-aws-eks-blueprints/issues/630
  - https://github.com/pachyderm/pachyderm/issues/4522
examples:
  - >-
    Warning FailedScheduling fargate-scheduler Pod not supported on Fargate: volumes not supported:
    storage-volume not supported because: PVC prometheus-server bound to invalid PV pvc-a996c34f
    with CSI Driver: ebs.csi.aws.com
near_misses:
  - >-
    Pod not supported on Fargate: fields not supported: HostNetwork
