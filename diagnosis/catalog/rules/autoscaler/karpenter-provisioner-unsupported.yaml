title: failed to validate pvc, provisioner is not supported
operation: schedule
persistence: permanent
confidence: likely
patterns:
  - 'failed to validate pvc*provisioner is not supported'
summary:
  en: >-
    No node is launched for the pod, likely because EKS Auto Mode does not support the provisioner
    of its volume.
  ja: Pod 用のノードが起動されません。EKS Auto Mode がボリュームのプロビジョナーに対応していない可能性があります。
explanation:
  en: >-
    Karpenter skips pods whose volume driver cannot run on its nodes. Auto Mode uses
    ebs.csi.eks.amazonaws.com, not ebs.csi.aws.com or the kubernetes.io/aws-ebs provisioner of the
    gp2 StorageClass.
  ja: Karpenter は、ボリュームのドライバーがノードで動作しない Pod を対象外にします。Auto Mode が使うのは ebs.csi.eks.amazonaws.com で、ebs.csi.aws.com や gp2 StorageClass の kubernetes.io/aws-ebs ではありません。
confirm:
  command: kubectl get storageclass
  en: Check the provisioner of the PVC's StorageClass.
  ja: PVC の StorageClass のプロビジョナーを確認します。
fix:
  en: >-
    Create this StorageClass, and recreate the Pending PVC with it. For existing data, restore a
    snapshot into a new PVC.
  ja: 次の StorageClass を作成し、Pending の PVC をそのクラスで再作成します。既存のデータは、スナップショットから新しい PVC に復元します。
  by_hand: [recreate-pvc]
  yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: auto-ebs
    provisioner: ebs.csi.eks.amazonaws.com
    volumeBindingMode: WaitForFirstConsumer
    parameters:
      type: gp3
      encrypted: "true"
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
sources:
  - https://github.com/kubernetes-sigs/karpenter/blob/2266468104f36373ed002241afaee2d3bbc26078/pkg/controllers/provisioning/scheduling/volumetopology.go
  - https://learn.liferay.com/w/dxp/self-hosted-installation-and-upgrades/cloud-native-experience/cne-cloud-provider-ready/cne-aws-ready/configuring-the-cne/understanding-eks-auto-mode
examples:
  - >-
    Failed to schedule pod, ignoring pod, failed to validate pvc, provisioner is not supported
    (PersistentVolumeClaim=default/data, StorageClass=gp2, Provisioner=ebs.csi.aws.com)
near_misses:
  - >-
    failed to validate pvc, persistentvolume is being deleted
