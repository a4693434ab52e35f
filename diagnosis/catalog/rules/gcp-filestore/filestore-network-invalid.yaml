title: 'CreateInstance operation failed: … network ''…'' does not exist'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'network ''*'' does not exist'
  - 'network project is*mismatch with instance project'
  - 'it must be a named address range instead of direct CIDR value'
context:
  - 'filestore.csi.storage.gke.io'
  - 'CreateInstance operation failed'
  - 'failed to provision volume*googleapi'
  - 'it must be a named address range instead of direct CIDR value'
summary:
  en: >-
    The Filestore instance cannot be created, likely because the StorageClass's network settings do
    not match the cluster's VPC.
  ja: Filestore インスタンスを作成できません。StorageClass のネットワーク設定がクラスターの VPC と合っていない可能性があります。
explanation:
  en: >-
    Without a network parameter, the driver uses the VPC named default. A Shared VPC belongs to
    another project and needs private services access.
  ja: network パラメーターがない場合、ドライバーは default という名前の VPC を使います。共有 VPC は別のプロジェクトに属するため、プライベートサービスアクセスが必要です。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Compare network, connect-mode and reserved-ip-range with the cluster's VPC.
  ja: network、connect-mode、reserved-ip-range をクラスターの VPC と比べます。
fix:
  en: >-
    Create a StorageClass whose network parameter is the cluster's VPC. For a Shared VPC, use
    projects/HOST_PROJECT/global/networks/NAME, where HOST_PROJECT is the project that owns the VPC
    and NAME is the VPC's name. A Shared VPC also needs connect-mode set to PRIVATE_SERVICE_ACCESS,
    and any reserved-ip-range must be a range name, not a CIDR. Recreate the Pending PVC with that
    StorageClass.
  ja: network にクラスターの VPC を指定した StorageClass を作成します。共有 VPC では projects/HOST_PROJECT/global/networks/NAME(HOST_PROJECT は VPC を所有するプロジェクト、NAME は VPC の名前)の形式を使い、connect-mode を PRIVATE_SERVICE_ACCESS にし、reserved-ip-range には CIDR ではなく範囲の名前を指定します。その StorageClass で Pending の PVC を再作成します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/issues/43
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/pull/192
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/pull/347
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/pull/18
  - https://github.com/GoogleCloudPlatform/k8s-config-connector/issues/691
  - https://github.com/hashicorp/terraform-provider-google/issues/10116
examples:
  - >-
    rpc error: code = Internal desc = CreateInstance operation failed: googleapi: Error 400: network
    'shared-vpc' does not exist., badRequest
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": network 'storage' does not exist
  - >-
    ERROR: (gcloud.filestore.instances.create) INVALID_ARGUMENT: network 'shared-vpc' does not
    exist.
