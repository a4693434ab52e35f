title: 'Volume … not ready, current state: CREATING'
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'Volume*not ready, current state: CREATING'
  - 'failed to provision volume*deadline exceeded'
context:
  - 'filestore.csi.storage.gke.io'
  - 'not ready, current state: CREATING'
summary:
  en: The Filestore volume is not ready, likely because the instance is still being created.
  ja: Filestore のボリュームの準備ができていません。インスタンスがまだ作成中の可能性があります。
explanation:
  en: >-
    Creating an instance takes several minutes, which is longer than one provisioning call waits. If
    no instance appears, creation is failing, for example because of a quota or the StorageClass's
    network parameter.
  ja: インスタンスの作成には数分かかり、1 回のプロビジョニング呼び出しの待ち時間を超えます。インスタンスが現れない場合は、割り当てや StorageClass の network パラメーターなどが原因で作成に失敗しています。
confirm:
  command: gcloud filestore instances list
  en: >-
    Look for an instance named after the PVC's UID. If its state is CREATING, provisioning is in
    progress.
  ja: PVC の UID を名前に含むインスタンスが CREATING なら、プロビジョニングは進行中です。
fix:
  en: >-
    Wait until the instance is READY. If it never appears, read the other PVC events, and check that
    the StorageClass's network parameter specifies the cluster's VPC. A Shared VPC also needs
    connect-mode: PRIVATE_SERVICE_ACCESS.
  ja: >-
    インスタンスが READY になるまで待ちます。現れない場合は PVC のほかのイベントを読み、StorageClass の network がクラスターの VPC であることを確認します。共有 VPC では connect-mode: PRIVATE_SERVICE_ACCESS も必要です。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/blob/2edb466b/pkg/csi_driver/controller.go
  - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/blob/2edb466b/README.md
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = DeadlineExceeded desc
    = Volume pvc-1f0c not ready, current state: CREATING
near_misses:
  - >-
    Volume pvc-1f0c not ready, current state: ERROR
  - >-
    failed to provision volume with StorageClass "standard": context deadline exceeded
