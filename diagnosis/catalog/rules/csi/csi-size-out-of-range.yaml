title: The requested volumeSize … is not supported
operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'failed to provision volume*code = OutOfRange'
  - 'failed to provision volume*minimum size'
  - 'failed to provision volume*parameter "Size" is not valid'
  - 'requested volumeSize*is not supported'
  - 'is too small; the minimum volume size is'
  - 'creating volume*is too small. Minimum size is'
overrides:
  - csi-quota-exceeded
  - csi-backend-server-error
  - csi-operation-unsupported
  - csi-provision-invalid-parameter
summary:
  en: >-
    Provisioning failed, likely because the requested size is outside the range that the storage
    system allows.
  ja: プロビジョニングに失敗しました。要求したサイズが、ストレージシステムの許容範囲の外にある可能性があります。
explanation:
  en: >-
    Storage systems have a minimum and a maximum volume size, and the default size in a Helm chart
    is often below the minimum. A missing or wrong unit also causes this error. For example, a
    request of 10 without a unit means 10 bytes. Some drivers require a clone to be the same size as
    its source.
  ja: ストレージシステムにはボリュームの最小サイズと最大サイズがあり、Helm チャートのデフォルト値が最小サイズを下回ることがよくあります。単位の不足や誤りも原因になります。たとえば、単位のない 10 は 10 バイトを意味します。クローンに元と同じサイズを要求するドライバーもあります。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: >-
    Compare spec.resources.requests.storage with the limits in the error or the provider's
    documentation.
  ja: spec.resources.requests.storage を、エラーまたはプロバイダーのドキュメントにある制限と比べます。
fix:
  en: Recreate the PVC with a size within the storage system's limits, including a unit such as Gi.
  ja: ストレージシステムの制限内のサイズを Gi などの単位付きで指定して、PVC を再作成します。
  by_hand: [recreate-pvc]
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: NEW_SIZE
risk:
  en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/oracle/oci-volume-provisioner/issues/109
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/767
  - https://github.com/gluster/gluster-csi-driver/issues/103
  - https://github.com/vultr/vultr-csi/issues/50
  - https://github.com/NetApp/trident/blob/71dd7161840c3d1ef0be16a97891f745e9224e27/storage_drivers/common.go
  - https://github.com/SynologyOpenSource/synology-csi/blob/280790021bf8815232132a19e13795c5d13af677/pkg/dsm/service/dsm.go
  - https://github.com/NetApp/netappdvp/issues/111
examples:
  - >-
    failed to provision volume with StorageClass "fast": Service error:InvalidParameter. The
    requested volumeSize 49 GB is not supported. It should be between 50 GB and 16384 GB.
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc =
    SDK.ServerError ErrorCode: InvalidParameter Message: The specified parameter "Size" is not
    valid.
  - >-
    Error creating volume. API status: failed, Reason: Size "1MB" ("1048576B") is too small. Minimum
    size is "20MB" ("20971520B").
near_misses:
  - >-
    Requested size is too small. Setting volume size to the minimum allowable.
