title: features are not compatible for creating instance
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'disk type cannot be used by*machine type'
  - 'features are not compatible for creating instance'
context:
  - 'pd.csi.storage.gke.io'
  - 'pvc-'
  - 'AttachVolume'
  - 'Failed to Attach'
  - 'attach disk'
  - 'Attach error'
summary:
  en: >-
    The Compute Engine disk cannot be attached because the node's machine type does not support its
    disk type.
  ja: ノードのマシンタイプがディスクタイプに対応していないため、Compute Engine のディスクをアタッチできません。
explanation:
  en: >-
    Newer machine series such as N4 and C4 accept only Hyperdisk, while GKE's built-in
    StorageClasses usually create pd-balanced, pd-ssd or pd-standard disks. C3 rejects pd-standard,
    and older series such as E2 reject hyperdisk-balanced.
  ja: N4 や C4 などの新しいマシンシリーズは Hyperdisk にしか対応していませんが、GKE 標準の StorageClass は通常 pd-balanced、pd-ssd、pd-standard を作成します。C3 は pd-standard を、E2 などの古いシリーズは hyperdisk-balanced を使用できません。
confirm:
  command: kubectl get nodes -L node.kubernetes.io/instance-type
  en: >-
    Check that the pod's node has the machine type in the message, and look for nodes of another
    series in the same zone.
  ja: Pod のノードがメッセージにあるマシンタイプであることを確認し、同じゾーンに別のシリーズのノードがあるか調べます。
fix:
  en: >-
    Run the pod on a machine series that supports the disk, such as n2 for pd-balanced. The disk's
    zone needs such a node.
  ja: ディスクに対応するマシンシリーズ (pd-balanced なら n2 など) で Pod を実行します。ディスクのゾーンに該当するノードが必要です。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      nodeSelector:
        cloud.google.com/machine-family: MACHINE_SERIES
then:
  - en: >-
      For new volumes on N4 or C4, use a StorageClass with type: hyperdisk-balanced.
    ja: >-
      N4 や C4 の新しいボリュームには、type: hyperdisk-balanced の StorageClass を使います。
lesson: volumes
sources:
  - https://github.com/astronomer/astronomer/issues/2463
  - https://kakts.dev/entry/2025/03/11/013428
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-cloud-provider/compute/gce-compute.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = InvalidArgument desc =
    Failed to Attach: operation operation-1 failed (UNSUPPORTED_OPERATION): [pd-balanced,
    c4-standard-16] features are not compatible for creating instance.
  - >-
    FailedAttachVolume googleapi: Error 400: pd-ssd disk type cannot be used by n4d-standard-4
    machine type., badRequest
near_misses:
  - >-
    Error creating NodePool: pd-balanced disk type cannot be used by n4-standard-4 machine type
