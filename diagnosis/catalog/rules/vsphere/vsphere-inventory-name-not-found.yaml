title: 'failed to provision volume with StorageClass "…": folder ''…'' not found'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'provision volume*folder ''*'' not found'
  - 'volume*datastore ''*'' not found'
  - 'no pbm profile found with name'
overrides:
  - vsphere-no-shared-datastore
summary:
  en: >-
    The vSphere volume failed, likely because the configuration names a folder, datastore or storage
    policy that does not exist.
  ja: vSphere のボリュームを利用できません。設定されたフォルダー、データストア、ストレージポリシーのいずれかが存在しない可能性があります。
explanation:
  en: >-
    The in-tree plugin takes folder and default-datastore from [Workspace] in vsphere.conf. folder
    is a VM folder in the vCenter inventory, not a directory on the datastore. An object that the
    vCenter user lacks permission to see is also reported as not found. Since Kubernetes 1.26,
    in-tree vSphere volumes are redirected to the CSI driver.
  ja: in-tree プラグインは、vsphere.conf の [Workspace] から folder と default-datastore を読み取ります。folder はデータストア上のディレクトリではなく、vCenter インベントリの VM フォルダーです。vCenter ユーザーに参照権限がないオブジェクトも、見つからないと報告されます。Kubernetes 1.26 以降、in-tree の vSphere ボリュームは CSI ドライバーに転送されます。
confirm:
  command: govc folder.info FOLDER_PATH
  en: >-
    As the driver's vCenter user, check that the folder exists. For a datastore or storage policy,
    use govc datastore.info or govc storage.policy.ls. Replace FOLDER_PATH with the folder's
    inventory path.
  ja: ドライバーの vCenter ユーザーで実行します。ほかの種類には govc datastore.info または govc storage.policy.ls を使います。
fix:
  en: >-
    Create the missing object, or correct its name or full inventory path in vsphere.conf or the
    StorageClass, and give the vCenter user access to it. Restart kube-controller-manager after
    changing vsphere.conf.
  ja: オブジェクトを作成するか、vsphere.conf または StorageClass の名前や完全なインベントリパスを修正し、ユーザーにアクセス権を付与します。vsphere.conf を変更した後は kube-controller-manager を再起動します。
risk:
  en: >-
    Changing a StorageClass's parameters requires recreating the StorageClass. If you also recreate
    the PVC, do so only while it is Pending, because deleting a Bound PVC can delete its data.
  ja: StorageClass のパラメーターを変更するには、StorageClass の再作成が必要です。PVC も再作成する場合は、Pending のものだけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/96847
  - https://github.com/rancher/rancher/issues/18949
  - https://github.com/rancher/rancher/issues/24258
  - https://github.com/kubernetes/website/issues/3984
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/vanilla/controller.go
  - https://github.com/kubernetes/enhancements/issues/1491
examples:
  - >-
    failed to provision volume with StorageClass "thin": folder 'kubernetes' not found
near_misses:
  - >-
    govc: folder 'templates' not found
