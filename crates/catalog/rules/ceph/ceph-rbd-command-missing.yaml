operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'rbd image: executable file not found'
  - 'rbd: create volume failed, err: executable file not found'
  - '"rbd": executable file not found'
summary:
  en: >-
    The in-tree RBD plugin cannot provision the volume because kube-controller-manager has no rbd
    command.
  ja: in-tree の RBD プラグインがボリュームをプロビジョニングできません。kube-controller-manager に rbd コマンドがありません。
explanation:
  en: >-
    The kubernetes.io/rbd provisioner runs rbd inside kube-controller-manager, whose image does not
    include the command, so installing it on the host does not help. Kubernetes 1.31 removed this
    plugin.
  ja: kubernetes.io/rbd プロビジョナーは kube-controller-manager の中で rbd を実行しますが、そのイメージには含まれていないため、ホストにインストールしてもプロビジョニングは直りません。このプラグインは Kubernetes 1.31 で削除されました。
confirm:
  command: kubectl get storageclass
  en: >-
    Check whether the volume's StorageClass has the provisioner kubernetes.io/rbd.
  ja: ボリュームの StorageClass のプロビジョナーが kubernetes.io/rbd になっています。
fix:
  en: >-
    Install Ceph CSI, and recreate the Pending PVC with a StorageClass whose provisioner is
    rbd.csi.ceph.com.
  ja: Ceph CSI をインストールし、プロビジョナーが rbd.csi.ceph.com の StorageClass で Pending の PVC を再作成する。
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
