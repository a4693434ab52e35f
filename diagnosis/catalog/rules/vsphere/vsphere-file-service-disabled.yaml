title: no datastores found to create file volume
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'no datastores found to create file volume'
summary:
  en: >-
    The vSphere ReadWriteMany volume cannot be provisioned, likely because vSAN File Service is not
    enabled.
  ja: vSphere の ReadWriteMany ボリュームをプロビジョニングできません。vSAN ファイルサービスが有効でない可能性があります。
explanation:
  en: >-
    The driver creates ReadWriteMany and ReadOnlyMany volumes as vSAN file shares, which VMFS and
    NFS datastores cannot provide. The error also appears if the vCenter user lacks the
    Host.Config.Storage privilege on the vSAN cluster.
  ja: ドライバーは ReadWriteMany と ReadOnlyMany のボリュームを vSAN のファイル共有として作成するため、VMFS や NFS のデータストアは使えません。vCenter ユーザーに vSAN クラスターの Host.Config.Storage 権限がない場合にも発生します。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: >-
    Check whether accessModes contains ReadWriteMany or ReadOnlyMany. Then check File Service in the
    cluster's vSAN settings in vCenter.
  ja: accessModes に ReadWriteMany か ReadOnlyMany があることを確認します。次に、vCenter でクラスターの vSAN 設定のファイルサービスを確認します。
fix:
  en: >-
    If one node is enough, recreate the Pending PVC with ReadWriteOnce. Otherwise, enable vSAN File
    Service and grant Host.Config.Storage, or use an NFS StorageClass.
  ja: 1 台のノードで足りる場合は、Pending の PVC を ReadWriteOnce で作り直します。共有が必要なら、vSAN ファイルサービスを有効にして Host.Config.Storage を付与するか、NFS の StorageClass を使います。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 作り直すのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1017
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/vanilla/controller.go
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/common/authmanager.go
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = FailedPrecondition
    desc = no datastores found to create file volume, vSAN file service may be disabled
near_misses:
  - >-
    vSAN file service is disabled for cluster: domain-c7
