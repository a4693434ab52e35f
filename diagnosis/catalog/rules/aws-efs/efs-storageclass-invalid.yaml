title: Missing provisioningMode parameter
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Missing provisioningMode parameter'
  - 'Missing fileSystemId parameter'
  - 'desc = File System does not exist'
  - 'Missing gidRange*parameter'
  - 'Failed to create access point: ValidationException'
unless:
  - 'rootDirectory.path'
summary:
  en: >-
    The EFS volume cannot be provisioned because a StorageClass parameter is missing or invalid, or
    the file system does not exist.
  ja: StorageClass のパラメーターが不足しているか不正、またはファイルシステムが存在しないため、EFS ボリュームをプロビジョニングできません。
explanation:
  en: >-
    The driver only creates access points in an existing file system, by default in its own account
    and region. A StorageClass without parameters works only with static PVs, so this error also
    appears when a PVC does not match its static PV. If the message says ValidationException,
    directoryPerms may be missing, or basePath may be /. gidRangeStart requires gidRangeEnd, and
    vice versa.
  ja: ドライバーは既存のファイルシステム(既定では同じアカウントとリージョン)にアクセスポイントを作成するだけです。パラメーターのない StorageClass は静的な PV 専用のため、PVC が静的な PV と一致しない場合にもこのエラーになります。ValidationException の場合は、directoryPerms がないか、basePath が / であることが考えられます。gidRangeStart と gidRangeEnd は、両方を指定する必要があります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check provisioningMode, fileSystemId and directoryPerms, and that the file system exists in the
    cluster's region.
  ja: provisioningMode、fileSystemId、directoryPerms と、ファイルシステムがクラスターのリージョンにあることを確認します。
fix:
  en: >-
    StorageClass parameters cannot be changed, so create a new class for an existing file system,
    and recreate the PVC with it. For a static PV, instead make the PVC's storageClassName, access
    mode and size match the PV.
  ja: StorageClass のパラメーターは変更できないため、既存のファイルシステムを指定した新しいクラスを作成し、PVC を作り直します。静的な PV では、代わりに PVC の storageClassName、アクセスモード、サイズを PV に合わせます。
  by_hand: [recreate-pvc]
  yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: efs-dynamic
    provisioner: efs.csi.aws.com
    parameters:
      provisioningMode: efs-ap
      fileSystemId: EXISTING_FILE_SYSTEM_ID
      directoryPerms: "700"
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/parameters.md
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/580
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/427
examples:
  - >-
    failed to provision volume with StorageClass "efs-sc": rpc error: code = InvalidArgument desc =
    Missing provisioningMode parameter
  - >-
    failed to provision volume with StorageClass "efs-sc": rpc error: code = InvalidArgument desc =
    File System does not exist: Resource was not found
  - >-
    Failed to create access point: ValidationException
near_misses:
  - >-
    rpc error: code = InvalidArgument desc = Volume name not provided
