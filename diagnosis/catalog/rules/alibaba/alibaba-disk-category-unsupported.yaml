title: InvalidInstanceType.NotSupportDiskCategory
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'InvalidInstanceType.NotSupportDiskCategory'
  - 'InvalidDataDiskCategory.NotSupported'
  - 'instanceType of the specified instance does not support this disk category'
context:
  - 'MountVolume'
  - 'AttachVolume'
  - 'provision volume'
  - 'alicloud-disk'
  - 'diskplugin.csi'
  - 'NodeStageVolume'
summary:
  en: >-
    The Alibaba Cloud disk cannot be used because the zone or the node's instance type does not
    support its category.
  ja: ゾーンまたはノードのインスタンスタイプがディスクのカテゴリに対応していないため、Alibaba Cloud のディスクを使えません。
explanation:
  en: >-
    Each zone and ECS instance family supports only some disk categories, such as cloud_essd,
    cloud_ssd or cloud_efficiency. An InvalidInstanceType error refers to the node. An
    InvalidDataDiskCategory error refers to the zone, where the category may also be out of stock.
  ja: ゾーンと ECS のインスタンスファミリーは、cloud_essd、cloud_ssd、cloud_efficiency などのカテゴリの一部にしか対応しません。InvalidInstanceType はノード、InvalidDataDiskCategory はゾーンの問題で、在庫切れの場合もあります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Compare the type parameter with the categories that the node's instance type and zone support.
  ja: type パラメーターを、ノードのインスタンスタイプとゾーンが対応するカテゴリと比べます。
fix:
  en: >-
    For an existing disk, run the pod on an instance type that supports its category. For a Pending
    PVC, recreate it with a StorageClass that has a supported type and WaitForFirstConsumer.
  ja: 既存のディスクなら、そのカテゴリに対応するインスタンスタイプで Pod を動かします。Pending の PVC は、対応する type と WaitForFirstConsumer を指定した StorageClass で再作成します。
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/274
  - https://github.com/AliyunContainerService/alicloud-storage-provisioner/issues/3
  - https://github.com/kubevela/catalog/issues/204
  - https://www.alibabacloud.com/help/id/ack/ack-managed-and-ack-dedicated/user-guide/faq-about-disk-volumes
examples:
  - >-
    MountVolume.MountDevice failed for volume "d-uf69" : rpc error: code = Internal desc =
    SDK.ServerError ErrorCode: InvalidInstanceType.NotSupportDiskCategory
  - >-
    Failed to provision volume with StorageClass "alicloud-disk-common": Aliyun API Error: Status
    Code: 403 Code: InvalidDataDiskCategory.NotSupported
near_misses:
  - >-
    RunInstances failed: ErrorCode: InvalidDataDiskCategory.NotSupported
