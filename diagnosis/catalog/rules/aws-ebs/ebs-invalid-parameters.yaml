title: 'InvalidParameterValue: Iops to volume size ratio of … is too high'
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
    InvalidZone, the zone is not in the region that the driver uses. allowAutoIOPSPerGBIncrease
    raises an iopsPerGB result that is too low.
  ja: EBS ではボリュームタイプごとに IOPS、スループット、サイズの制限があり、GiB あたりの IOPS にも上限があるため、小さな PVC でよく失敗します。StorageClass の不明なパラメーターも拒否されます。InvalidZone は、ゾーンがドライバーの使うリージョンにないことを示します。iopsPerGB から求めた値が低すぎる場合は、allowAutoIOPSPerGBIncrease で引き上げられます。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Compare the parameters, the allowed topologies and the PVC size with the message.
  ja: パラメーター、許可されたトポロジー、PVC のサイズをメッセージと比較します。
fix:
  en: >-
    StorageClass parameters cannot be changed, so create a new class without the rejected setting,
    and recreate the PVC with it. This one gives 3,000 IOPS at any size.
  ja: StorageClass のパラメーターは変更できないため、拒否された設定を含まない新しいクラスを作成し、PVC を作り直します。次のクラスでは、サイズにかかわらず 3,000 IOPS になります。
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
      encrypted: "true"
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
near_misses:
  - >-
    operation error EC2: RunInstances, api error InvalidParameterValue
causes:
  - id: ebs-zone-not-in-region
    clues:
      - 'InvalidZone.NotFound'
    summary:
      en: >-
        The EBS volume cannot be created because its zone is not in the region that the driver uses.
      ja: ゾーンがドライバーの使うリージョンにないため、EBS ボリュームを作成できません。
    fix:
      en: >-
        Set the driver's region to that of the nodes. If it already is, correct the zone in the
        StorageClass's allowedTopologies.
      ja: ドライバーのリージョンをノードのリージョンに合わせます。すでに同じ場合は、StorageClass の allowedTopologies のゾーンを修正します。
      yaml: |
        # values.yaml
        controller:
          region: AWS_REGION
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: InvalidZone.NotFound: The zone
        'ap-northeast-1a' does not exist.
