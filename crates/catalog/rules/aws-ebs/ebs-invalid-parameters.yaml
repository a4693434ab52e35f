operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Iops to volume size ratio*too high'
  - 'Volume iops of*is too low'
  - 'Volume iops of*is too high'
  - 'Invalid parameter key*for CreateVolume'
  - 'specify either IOPS or IOPSPerGb'
  - 'could not create volume in EC2*InvalidParameter'
  - 'Could not create volume*InvalidParameterCombination'
  - 'InvalidZone.NotFound'
context:
  - 'ebs.csi.aws.com'
  - 'ebs.csi.eks.amazonaws.com'
  - 'aws-ebs'
  - 'volume in EC2'
  - 'EC2: CreateVolume'
  - 'StorageClass "gp2'
  - 'StorageClass "gp3'
  - 'StorageClass "ebs'
  - 'volume "vol-0'
  - 'volume vol-0'
  - 'ebs-csi-controller'
  - 'ebs-plugin'
  - 'dry-run EC2 API call'
  - 'Iops to volume size ratio'
  - 'Invalid parameter key*for CreateVolume'
  - 'failed to provision volume*InvalidZone'
unless:
  - 'RunInstances'
  - 'CreateFleet'
summary:
  en: >-
    The EBS volume cannot be created because a requested setting, such as its IOPS, size, type or
    zone, is invalid.
  ja: IOPS、サイズ、タイプ、ゾーンなどの指定が不正なため、EBS ボリュームを作成できません。
explanation:
  en: >-
    EBS limits IOPS, throughput and size for each volume type, and limits IOPS per GiB, so small
    PVCs often fail. The driver also rejects unknown StorageClass parameters. If the message says
    InvalidZone, the zone is not in the region that the driver uses.
  ja: EBS ではボリュームタイプごとに IOPS、スループット、サイズの制限があり、GiB あたりの IOPS にも上限があるため、小さな PVC でよく失敗します。StorageClass の不明なパラメーターも拒否されます。InvalidZone は、ゾーンがドライバーの使うリージョンにないことを示します。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Compare the parameters, the allowed topologies and the PVC size with the message.
  ja: パラメーター、許可されたトポロジー、PVC のサイズをメッセージと比較します。
fix:
  en: >-
    Recreate the Pending PVC with a larger size or a StorageClass with a corrected type, iops,
    iopsPerGB or throughput. If iopsPerGB yields too few IOPS, set allowAutoIOPSPerGBIncrease:
    "true". For InvalidZone, check the StorageClass's allowedTopologies and the driver's Helm value
    controller.region.
  ja: >-
    サイズを増やすか、type、iops、iopsPerGB、throughput を修正した StorageClass を使って、Pending の PVC を再作成する。iopsPerGB から求めた IOPS が低すぎる場合は、allowAutoIOPSPerGBIncrease: "true" を設定します。InvalidZone の場合は、ドライバーの Helm の値 controller.region と StorageClass の allowedTopologies を確認します。
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/parameters.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/pull/809
  - https://github.com/rocicorp/mono/pull/4410
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/368
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
examples:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: InvalidParameterValue: Iops to volume
    size ratio of 750.000000 is too high; maximum is 500
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: InvalidZone.NotFound: The zone
    'ap-northeast-1a' does not exist.
near_misses:
  - >-
    operation error EC2: RunInstances, api error InvalidParameterValue
