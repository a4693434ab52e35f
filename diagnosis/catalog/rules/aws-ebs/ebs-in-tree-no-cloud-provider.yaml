title: Failed to get AWS Cloud Provider. GetCloudProvider returned <nil> instead
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Failed to get AWS Cloud Provider'
summary:
  en: >-
    The in-tree kubernetes.io/aws-ebs plugin cannot work because the in-tree AWS cloud provider is
    not enabled.
  ja: in-tree の AWS クラウドプロバイダーが有効でないため、in-tree の kubernetes.io/aws-ebs プラグインが動作しません。
explanation:
  en: >-
    This plugin needs kube-controller-manager to run with --cloud-provider=aws. The external cloud
    controller manager does not handle volumes, and clusters outside AWS cannot use EBS. Kubernetes
    1.27 removed the plugin.
  ja: このプラグインには、kube-controller-manager の --cloud-provider=aws が必要です。外部のクラウドコントローラーマネージャーはボリュームを扱いません。また、AWS 以外のクラスターでは EBS を使えません。このプラグインは Kubernetes 1.27 で削除されました。
confirm:
  command: kubectl get storageclass
  en: Check whether the PVC's StorageClass has the provisioner kubernetes.io/aws-ebs.
  ja: PVC の StorageClass のプロビジョナーが kubernetes.io/aws-ebs か確認します。
fix:
  en: >-
    Install the EBS CSI driver, which replaces this plugin (removed in Kubernetes 1.27), and give it
    an IAM role.
  ja: このプラグイン(Kubernetes 1.27 で削除)の後継である EBS CSI ドライバーをインストールし、IAM ロールを割り当てます。
  command: helm install aws-ebs-csi-driver aws-ebs-csi-driver --repo https://kubernetes-sigs.github.io/aws-ebs-csi-driver -n kube-system
then:
  - en: Recreate the PVC with this StorageClass.
    ja: この StorageClass で PVC を作り直します。
    by_hand: [recreate-pvc]
    yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: ebs-gp3
      provisioner: ebs.csi.aws.com
      volumeBindingMode: WaitForFirstConsumer
      parameters:
        type: gp3
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/94234
  - https://github.com/kubernetes/cloud-provider-aws/issues/239
examples:
  - >-
    Failed to provision volume with StorageClass "gp2": Failed to get AWS Cloud Provider.
    GetCloudProvider returned <nil> instead
near_misses:
  - >-
    Failed to get GCE Cloud Provider
