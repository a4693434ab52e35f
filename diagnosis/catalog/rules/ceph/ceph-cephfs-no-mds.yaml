title: 'mount error: no mds server is up or the cluster is laggy'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'no mds server is up'
  - 'error calling ceph_mount: Connection timed out'
  - '1 filesystem is offline'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: MDS_ALL_DOWN'
summary:
  en: >-
    CephFS cannot be mounted, likely because no MDS is active or the node cannot connect or
    authenticate to Ceph.
  ja: CephFS をマウントできません。アクティブな MDS がないか、ノードが Ceph に接続または認証できない可能性があります。
explanation:
  en: >-
    The client reports this error whenever it gets no usable MDS map, even if the MDS is healthy.
    Other causes are a wrong user or key, unreachable monitors, and a protocol mismatch between
    ms_mode and the monitor port. An accompanying DNS SRV warning is not the cause.
  ja: クライアントは有効な MDS マップを取得できないと常にこのメッセージを出すため、MDS が正常でも発生します。ほかの原因は、ユーザーやキーの誤り、モニターへの接続不可、ms_mode とモニターのポートのプロトコルの不一致です。同時に出る DNS SRV の警告は原因ではありません。
confirm:
  command: ceph fs status
  en: >-
    In the Rook toolbox or on a Ceph host, check whether an MDS is active. If one is, read the
    libceph lines in dmesg on the pod's node.
  ja: Rook の toolbox か Ceph のホストで実行します。MDS が active なら、Pod のノードで dmesg の libceph の行を確認します。
fix:
  en: >-
    If no MDS is active, fix the MDS pods. Otherwise, correct the user ID (without the "client."
    prefix) and the key in the node-stage Secret, and allow TCP 3300, 6789 and 6800-7568 from the
    node. For port 3300, set the kernel mount option ms_mode=prefer-crc, or ms_mode=secure with
    encryption (Linux 5.11 or later).
  ja: active な MDS がなければ、MDS の Pod を復旧します。ある場合は、node-stage Secret のユーザー("client." なし)とキーを修正し、ノードからの TCP 3300、6789、6800-7568 を許可します。ポート 3300 を使う場合は、カーネルのマウントオプションに ms_mode=prefer-crc、暗号化する場合は ms_mode=secure を設定します(Linux 5.11 以降)。
lesson: volumes
sources:
  - https://github.com/rook/rook/issues/15544
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/CRDs/Cluster/ceph-cluster-crd.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/rook/rook/issues/7156
  - https://github.com/rook/rook/issues/5846
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-2492" : rpc error: code = Internal desc = an
    error (exit status 32) occurred while running mount args: [-t ceph
    10.0.0.5:6789:/volumes/csi/csi-vol-4621
    /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-2492/globalmount] stderr: mount error: no mds
    server is up or the cluster is laggy
  - >-
    cephfs.Error: error calling ceph_mount: Connection timed out [Errno 110]
  - >-
    HEALTH_ERR 1 filesystem is offline
near_misses:
  - >-
    mds: 1/1 daemons up, 1 hot standby
