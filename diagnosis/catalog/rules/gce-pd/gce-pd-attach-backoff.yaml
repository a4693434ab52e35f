title: ControllerPublish not permitted on node … due to backoff condition
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'ControllerPublish not permitted on node*due to backoff condition'
summary:
  en: >-
    The Compute Engine disk driver is delaying the attach, likely because an earlier attempt failed
    with another error.
  ja: Compute Engine のディスクドライバーがアタッチを遅らせています。直前の試行が別のエラーで失敗した可能性があります。
explanation:
  en: >-
    After a failure, the driver rejects retries for a while and repeats only the error code.
    NotFound suggests a missing disk or VM. InvalidArgument suggests an unsupported disk type, a
    disk limit or a disk attached elsewhere.
  ja: 失敗の後、ドライバーはしばらく再試行を拒否し、エラーコードだけを繰り返します。NotFound ならディスクか VM の不在、InvalidArgument なら非対応のディスクタイプ、ディスク数の上限、別の VM へのアタッチが考えられます。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Look for another FailedAttachVolume event without the words "backoff condition". It contains the
    real error.
  ja: 「backoff condition」を含まない別の FailedAttachVolume イベントを探します。そこに本当のエラーがあります。
fix:
  en: >-
    Fix the first attach error: correct the PV's volumeHandle, move the pod to a node with a free
    slot and a machine type that supports the disk, or stop the pod that holds the disk. The driver
    retries when the backoff expires.
  ja: 最初のアタッチのエラーに応じて、PV の volumeHandle を修正する、空きスロットがありディスクに対応するマシンタイプのノードに Pod を移す、ディスクを使用中の Pod を停止する、のいずれかを行います。バックオフが終わると、ドライバーが再試行します。
  by_hand: [stop-pods]
risk:
  en: >-
    If you replace the PV and PVC to correct the volumeHandle, which cannot be edited, first set the
    PV's reclaim policy to Retain. Otherwise, the disk can be deleted.
  ja: volumeHandle の変更には新しい PV と PVC が必要です。ディスクが削除されないよう、先に回収ポリシーを Retain にしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-pd-csi-driver/controller.go
  - https://github.com/kubernetes/kubernetes/issues/110987
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc =
    ControllerPublish not permitted on node "projects/demo/zones/us-east1-c/instances/node-1" due to
    backoff condition
near_misses:
  - >-
    ControllerUnpublish not permitted on node "node-1" due to backoff condition
