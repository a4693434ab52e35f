operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*DeadlineExceeded'
  - 'failed to provision volume*deadline exceeded'
  - 'failed to provision volume*An operation with the given Volume'
  - 'failed to provision volume*is already in progress'
  - 'CreateVolume*code = DeadlineExceeded'
  - 'failed to wait for volume creation to complete'
  - 'failed to provision volume with StorageClass "*": timed out waiting for the condition'
  - 'failed to provision volume*code = Aborted desc = pending'
  - 'failed to provision volume*context timeout'
summary:
  en: >-
    Provisioning timed out, likely because the CSI controller plugin cannot reach the storage API or
    the API is slow.
  ja: プロビジョニングがタイムアウトしました。CSI コントローラープラグインがストレージ API に到達できないか、API の応答が遅い可能性があります。
explanation:
  en: >-
    The provisioner retries after each timeout. Until the first call ends, the driver may reject
    retries with "operation already exists". A slow operation, such as a large restore or clone,
    eventually succeeds, but a call blocked by DNS, a firewall or a proxy does not.
  ja: プロビジョナーはタイムアウトするたびに再試行します。最初の呼び出しが終わるまで、ドライバーは再試行を operation already exists で拒否することがあります。大きな復元やクローンなどの遅い処理はいずれ成功しますが、DNS、ファイアウォール、プロキシで遮断されている場合は成功しません。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the storage API call that is slow or failing. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's controller pod.
  ja: 遅い、または失敗しているストレージ API の呼び出しを探します。DRIVER_POD と DRIVER_NAMESPACE は、ドライバーのコントローラーの Pod の名前と Namespace に置き換えてください。
fix:
  en: >-
    Check that the storage system is healthy and that the controller plugin can reach the storage
    API. If the API responds but provisioning is slow, increase the --timeout flag of the
    csi-provisioner sidecar.
  ja: ストレージシステムが正常で、コントローラープラグインからストレージ API に到達できることを確認してください。API は応答するもののプロビジョニングが遅い場合は、csi-provisioner サイドカーの --timeout を延ばします。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
  - https://github.com/rook/rook/issues/5480
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/kubernetes/cloud-provider-openstack/issues/535
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/143
  - https://github.com/juicedata/juicefs-csi-driver/issues/419
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = DeadlineExceeded desc =
    context deadline exceeded
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Aborted desc = an
    operation with the given Volume ID pvc-a8b6 already exists
  - >-
    CreateVolume failed, supports topology = false, node selected false => may reschedule = false =>
    state = Background: rpc error: code = DeadlineExceeded desc = context deadline exceeded
  - >-
    failed to provision volume with StorageClass "fast": timed out waiting for the condition
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Aborted desc = pending
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = context
    timeout
near_misses:
  - >-
    Readiness probe failed: context deadline exceeded
  - >-
    External provisioner is provisioning volume for claim "app/data"
