title: failed to get Plugin from volumeSpec for volume … err=no volume plugin matched
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to get Plugin from volumeSpec*no volume plugin matched'
  - 'no volume plugin matched name: kubernetes.io/glusterfs'
  - 'no volume plugin matched name: kubernetes.io/rbd'
  - 'no volume plugin matched name: kubernetes.io/cephfs'
summary:
  en: >-
    The volume cannot be used, likely because this Kubernetes version or distribution does not
    include its in-tree plugin.
  ja: この Kubernetes のバージョンまたはディストリビューションに in-tree プラグインが含まれていないため、ボリュームを使用できない可能性があります。
explanation:
  en: >-
    The glusterfs plugin was removed in Kubernetes 1.26, and rbd and cephfs in 1.31. K3s omits
    several in-tree plugins. The API still accepts these volume types. For a flexVolume, the error
    means that the driver is missing from the node.
  ja: glusterfs プラグインは Kubernetes 1.26 で、rbd と cephfs は 1.31 で削除されました。K3s は一部の in-tree プラグインを含みません。API は今もこれらのボリュームの種類を受け付けます。flexVolume の場合は、ノードにドライバーがありません。
confirm:
  command: kubectl describe pv,storageclass
  en: Check whether the PV's Type or the Provisioner is an in-tree plugin rather than a CSI driver.
  ja: PV の Type や Provisioner が、CSI ドライバーではなく in-tree プラグインかどうかを確認します。
fix:
  en: >-
    Install a CSI driver for the storage, or export the storage over NFS. Then switch the workload
    to a new PV and PVC that use that driver or export.
  ja: そのストレージの CSI ドライバーをインストールするか NFS でエクスポートし、それを使う新しい PV と PVC にワークロードを切り替えます。
risk:
  en: >-
    Set the existing PV's reclaim policy to Retain before you delete it or its PVC. Stop the
    workload before switching it to a new PV, because using one disk through two PVs can corrupt it.
  ja: 古い PV やその PVC を削除する前に、回収ポリシーを Retain にしてください。1 つのディスクを 2 つの PV から使うと破損することがあるため、切り替える前にワークロードを停止してください。
lesson: volumes
sources:
  - https://github.com/rancher/rke2/issues/4770
  - https://github.com/k3s-io/k3s/issues/2282
  - https://github.com/k3s-io/k3s/issues/1705
  - https://github.com/kubernetes/kubernetes/pull/111485
examples:
  - >-
    Unable to attach or mount volumes: failed to get Plugin from volumeSpec for volume "gluster-pv"
    err=no volume plugin matched
near_misses:
  - >-
    no volume plugin matched name: kubernetes.io/no-provisioner
