operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'rbd image: executable file not found'
  - 'rbd: create volume failed, err: executable file not found'
  - '"rbd": executable file not found'
  - 'rbd: map failed executable file not found'
  - 'fail to check rbd image status with: (executable file not found'
summary:
  en: The in-tree RBD plugin cannot find the rbd command in kube-controller-manager or on the node.
  ja: in-tree の RBD プラグインが、kube-controller-manager またはノードで rbd コマンドを見つけられません。
explanation:
  en: >-
    To mount a volume, the kubelet runs the rbd command on the node. To provision one, the
    kubernetes.io/rbd provisioner runs rbd inside kube-controller-manager, whose image does not
    include the command, so installing it on the host does not fix provisioning. Kubernetes 1.31
    removed this plugin.
  ja: kubernetes.io/rbd プロビジョナーは kube-controller-manager の中で rbd を実行しますが、そのイメージには含まれていないため、ホストにインストールしてもプロビジョニングは直りません。マウント時は kubelet がノードの rbd を実行します。このプラグインは Kubernetes 1.31 で削除されました。
confirm:
  command: kubectl get storageclass
  en: >-
    Check whether the volume's StorageClass has the provisioner kubernetes.io/rbd.
  ja: ボリュームの StorageClass のプロビジョナーが kubernetes.io/rbd になっています。
fix:
  en: >-
    If mounting fails, install ceph-common on every node. If provisioning fails, install Ceph CSI
    and recreate the Pending PVC with a StorageClass whose provisioner is rbd.csi.ceph.com.
  ja: マウントに失敗している場合は、すべてのノードに ceph-common をインストールする。プロビジョニングに失敗している場合は、Ceph CSI をインストールし、プロビジョナーが rbd.csi.ceph.com の StorageClass で Pending の PVC を再作成します。
risk:
  en: Recreate a PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/38923
  - https://github.com/kubernetes/kubernetes/issues/85454
examples:
  - >-
    Failed to provision volume with StorageClass "rbd-data": failed to create rbd image: executable
    file not found in $PATH, command output:
near_misses:
  - >-
    exec: "mkfs.xfs": executable file not found in $PATH
