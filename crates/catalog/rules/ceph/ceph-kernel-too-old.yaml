operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'RBD image feature set mismatch'
  - 'rbd: image *uses unsupported features'
  - 'libceph: *feature set mismatch'
  - 'libceph: *missing required protocol features'
  - 'unsupported krbd Feature'
summary:
  en: The node's kernel does not support some features of the RBD image or of the Ceph cluster.
  ja: ノードのカーネルが、RBD イメージまたは Ceph クラスターの一部の機能に対応していません。
explanation:
  en: >-
    Kernels before 5.4 may lack the image features object-map, fast-diff or deep-flatten, which rbd
    create enables by default. A message from libceph refers to the cluster's CRUSH or protocol
    features instead, and affects CephFS too.
  ja: 5.4 より前のカーネルは、rbd create がデフォルトで有効にするイメージの機能 object-map、fast-diff、deep-flatten に対応していないことがあります。libceph のメッセージはクラスターの CRUSH やプロトコルの機能を指し、CephFS にも影響します。
confirm:
  command: dmesg -T | grep -E 'libceph|rbd'
  en: >-
    As root on the pod's node, check the kernel log. Lines from rbd refer to the image's features,
    and lines from libceph refer to the cluster's features.
  ja: Pod のノードで root としてカーネルログを確認します。rbd の行はイメージの機能、libceph の行はクラスターの機能を指します。
fix:
  en: >-
    Upgrade the node's kernel to 5.4 or later. If the unsupported features belong to the image, you
    can instead turn them off with rbd feature disable, and set imageFeatures: layering in the
    StorageClass for new volumes.
  ja: >-
    ノードのカーネルを 5.4 以降に更新する。イメージの機能が原因であれば、rbd feature disable でその機能を無効にし、新しいボリューム用に StorageClass で imageFeatures: layering を設定する方法もあります。
risk:
  en: >-
    A kernel upgrade requires a reboot. If you disable RBD image features instead, deep-flatten
    cannot be enabled again, and disabling journaling stops journal-based mirroring.
  ja: deep-flatten は、一度無効にすると再び有効にできません。journaling を無効にすると、ジャーナル方式のミラーリングが停止します。カーネルの更新には再起動が必要です。
lesson: volumes
sources:
  - https://github.com/bmwx4/k8s-in-practice/issues/8
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/ceph/ceph-csi/issues/634
  - https://github.com/ceph/ceph-csi/issues/2397
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/nodeserver.go
examples:
  - >-
    MountVolume.WaitForAttach failed for volume "ceph-pv" : rbd: map failed exit status 6, rbd
    output: rbd: sysfs write failed RBD image feature set mismatch. You can disable features
    unsupported by the kernel with "rbd feature disable kube/data object-map fast-diff
    deep-flatten".
  - >-
    libceph: mon0 10.0.0.5:6789 missing required protocol features
  - >-
    rpc error: code = Internal desc = unsupported krbd Feature
near_misses:
  - >-
    features: layering, exclusive-lock, object-map, fast-diff, deep-flatten
