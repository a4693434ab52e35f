title: timed out waiting for external-attacher of efs.csi.aws.com CSI driver
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'external-attacher of efs.csi.aws.com'
  - 'attachdetachment timeout for volume fs-'
unless:
  - 'fsx'
summary:
  en: >-
    Kubernetes waits to attach an EFS volume, likely because the CSIDriver object efs.csi.aws.com is
    missing.
  ja: Kubernetes が EFS ボリュームのアタッチを待っています。CSIDriver オブジェクト efs.csi.aws.com がない可能性があります。
explanation:
  en: >-
    EFS needs no attach step and has no attacher. Kubernetes skips that step only if the CSIDriver
    object exists with attachRequired set to false.
  ja: EFS にはアタッチの手順も attacher もありません。Kubernetes がこの手順を省略するのは、attachRequired が false の CSIDriver オブジェクトがある場合だけです。
confirm:
  command: kubectl get csidriver efs.csi.aws.com
  en: >-
    Check the CSIDriver object. A NotFound error, or true under ATTACHREQUIRED, confirms the cause.
  ja: NotFound になるか ATTACHREQUIRED が true なら、それが原因です。
fix:
  en: >-
    Install the EFS CSI driver, which includes the CSIDriver object. Outside EKS, use its Helm
    chart.
  ja: CSIDriver オブジェクトを含む EFS CSI ドライバーをインストールします。EKS 以外では、Helm チャートを使います。
  command: aws eks create-addon --cluster-name CLUSTER_NAME --addon-name aws-efs-csi-driver
then:
  - en: Restart the waiting pod.
    ja: 待機している Pod を再起動します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/765
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/deploy/kubernetes/base/csidriver.yaml
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : timed out waiting for external-attacher of
    efs.csi.aws.com CSI driver to attach volume fs-0abc::fsap-0def
  - >-
    AttachVolume.Attach failed for volume "efs-pv" : attachdetachment timeout for volume fs-0123abcd
near_misses:
  - >-
    timed out waiting for external-attacher of ebs.csi.aws.com CSI driver to attach volume vol-0abc
