title: 'dial unix …/csi.sock: connect: connection refused'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'dial unix*csi.sock: connect: connection refused'
  - 'dial unix*csi.sock: connect: no such file or directory'
  - 'Still connecting to unix://'
  - '"Still connecting" address="unix://'
  - 'Lost connection to CSI driver'
  - 'for volume*grpc: the connection is unavailable'
cleared_by:
  - 'Probing CSI driver for readiness'
  - 'CSI driver name'
summary:
  en: >-
    The CSI driver's socket is unreachable, likely because the driver container has crashed or fails
    to start.
  ja: CSI ドライバーのソケットに接続できません。ドライバーのコンテナがクラッシュしたか、起動に失敗している可能性があります。
explanation:
  en: >-
    The kubelet and the sidecars call the driver through a Unix socket, so the real error is in the
    driver container's log. If that container is healthy, the socket paths may not match. A few of
    these messages are normal while the driver starts.
  ja: kubelet とサイドカーは Unix ソケットを通してドライバーを呼び出すため、本当のエラーはドライバーのコンテナのログにあります。そのコンテナが正常な場合は、ソケットのパスの不一致が考えられます。ドライバーの起動中に数回出るだけなら正常です。
confirm:
  command: kubectl describe pod DRIVER_POD -n DRIVER_NAMESPACE
  en: >-
    Check the driver container's State and Last State. Replace DRIVER_POD and DRIVER_NAMESPACE with
    the name and namespace of the driver pod that logged the error or runs on the affected node.
  ja: エラーを出した、または該当ノードで動くドライバーの Pod の名前と Namespace を指定します。ドライバーのコンテナの State と Last State を確認します。
fix:
  en: >-
    Fix the error in the driver container's current or previous log, or raise its memory limit if it
    was OOMKilled. If the container is healthy, check that --csi-address,
    --kubelet-registration-path and the plugin's hostPath point to the driver's socket.
  ja: ドライバーのコンテナの現在または前回のログにあるエラーを解消します。OOMKilled ならメモリの limit を引き上げます。正常な場合は、--csi-address、--kubelet-registration-path、プラグインの hostPath がドライバーのソケットを指すようにします。
risk:
  en: >-
    If you change the node plugin's memory limit or socket paths, its pods restart. For a driver
    that uses FUSE, the restart breaks existing mounts.
  ja: FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/636
  - https://github.com/hwameistor/hwameistor/issues/1042
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/vendor/github.com/kubernetes-csi/csi-lib-utils/connection/connection.go
  - https://github.com/ceph/ceph-csi/issues/3402
  - https://github.com/digitalocean/csi-digitalocean/issues/43
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Unavailable desc =
    connection error: desc = "transport: Error while dialing dial unix
    /var/lib/kubelet/plugins/csi.example.com/csi.sock: connect: connection refused"
  - >-
    W0705 15:13:06.963083 1 connection.go:173] Still connecting to unix:///csi/csi.sock
near_misses:
  - >-
    dial unix /run/containerd/containerd.sock: connect: connection refused
  - >-
    Connecting to unix:///csi/csi.sock
