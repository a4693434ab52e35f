title: 'libceph: … missing required protocol features'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'libceph: *feature set mismatch'
  - 'libceph: *missing required protocol features'
summary:
  en: The node's kernel does not support some features that the Ceph cluster requires.
  ja: ノードのカーネルが、Ceph クラスターの要求する一部の機能に対応していません。
explanation:
  en: >-
    The kernel's Ceph client must support the cluster's CRUSH and protocol features. An older kernel
    cannot connect, which affects both RBD and CephFS volumes.
  ja: カーネルの Ceph クライアントは、クラスターの CRUSH やプロトコルの機能に対応している必要があります。古いカーネルは接続できず、RBD と CephFS の両方のボリュームに影響します。
confirm:
  command: uname -r
  en: On the pod's node, check whether the kernel is older than 5.4.
  ja: Pod のノードで、カーネルが 5.4 より古いかを確認します。
fix:
  en: Upgrade the node's kernel to 5.4 or later.
  ja: ノードのカーネルを 5.4 以降に更新します。
risk:
  en: A kernel upgrade requires a reboot, so drain the node first.
  ja: カーネルの更新には再起動が必要です。先にノードを drain してください。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/ceph/ceph-csi/issues/634
  - https://github.com/ceph/ceph-csi/issues/2397
examples:
  - >-
    libceph: mon0 10.0.0.5:6789 missing required protocol features
near_misses:
  - >-
    features: layering, exclusive-lock, object-map, fast-diff, deep-flatten
