title: RBD image feature set mismatch
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'RBD image feature set mismatch'
  - 'rbd: image *uses unsupported features'
  - 'unsupported krbd Feature'
summary:
  en: >-
    The RBD image cannot be mapped because the node's kernel does not support some of the image's
    features.
  ja: RBD イメージをマップできません。ノードのカーネルが、イメージの一部の機能に対応していません。
explanation:
  en: >-
    Kernels before 5.4 may lack the image features object-map, fast-diff or deep-flatten, which rbd
    create enables by default.
  ja: 5.4 より前のカーネルは、rbd create がデフォルトで有効にするイメージの機能 object-map、fast-diff、deep-flatten に対応していないことがあります。
confirm:
  command: uname -r
  en: On the pod's node, check whether the kernel is older than 5.4.
  ja: Pod のノードで、カーネルが 5.4 より古いかを確認します。
fix:
  en: >-
    Upgrade the node's kernel to 5.4 or later. Alternatively, turn off the unsupported features with
    rbd feature disable, and set imageFeatures: layering in the StorageClass for new volumes. The
    journaling feature must be turned off with any kernel.
  ja: >-
    ノードのカーネルを 5.4 以降に更新します。または、rbd feature disable で未対応の機能を無効にし、新しいボリューム用に StorageClass で imageFeatures: layering を設定します。journaling は、どのカーネルでも無効にする必要があります。
risk:
  en: >-
    A kernel upgrade requires a reboot. If you disable RBD image features instead, deep-flatten
    cannot be enabled again, and disabling journaling stops journal-based mirroring.
  ja: deep-flatten は、一度無効にすると再び有効にできません。journaling を無効にすると、ジャーナル方式のミラーリングが停止します。カーネルの更新には再起動が必要です。
lesson: volumes
sources:
  - https://github.com/bmwx4/k8s-in-practice/issues/8
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/nodeserver.go
examples:
  - >-
    MountVolume.WaitForAttach failed for volume "ceph-pv" : rbd: map failed exit status 6, rbd
    output: rbd: sysfs write failed RBD image feature set mismatch. You can disable features
    unsupported by the kernel with "rbd feature disable kube/data object-map fast-diff
    deep-flatten".
  - >-
    rpc error: code = Internal desc = unsupported krbd Feature
near_misses:
  - >-
    features: layering, exclusive-lock, object-map, fast-diff, deep-flatten
