title: 'rpc error: code = Unavailable desc = error reading from server: EOF'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'transport is closing'
  - 'error reading from server'
  - 'code = Unavailable*EOF'
  - 'stream terminated by RST_STREAM'
  - 'received prior goaway'
  - 'signal: killed'
  - 'nil pointer dereference'
  - 'index out of range'
  - 'cannot allocate memory'
  - 'all SubConns are in TransientFailure'
unless:
  - 'mount error('
  - 'mount.nfs'
overrides:
  - csi-backend-unreachable
  - csi-backend-server-error
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The CSI call was interrupted, likely because the driver crashed, was OOM-killed or restarted
    while handling it.
  ja: 呼び出しが中断されました。処理中にドライバーがクラッシュしたか、OOM で強制終了されたか、再起動した可能性があります。
explanation:
  en: >-
    One such error is normal during a driver upgrade. If it recurs, the driver is exceeding its
    memory limit, failing its liveness probe, or panicking on this request, often because of a bug
    or a missing parameter. If the message says that a helper program was killed, that program may
    have timed out instead.
  ja: ドライバーのアップグレード中に 1 回出るだけなら正常です。繰り返す場合は、メモリの limit の超過、liveness probe の失敗、またはバグやパラメーターの不足によるパニックが考えられます。補助プログラムが強制終了された場合は、タイムアウトのこともあります。
confirm:
  command: kubectl describe pod DRIVER_POD -n DRIVER_NAMESPACE
  en: >-
    Check Restart Count, and whether Last State shows OOMKilled or Error. Replace DRIVER_POD and
    DRIVER_NAMESPACE with the node plugin pod and its namespace for a mount error, or otherwise the
    controller pod.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。Restart Count と、Last State が OOMKilled か Error かを確認します。
fix:
  en: >-
    If the container was OOMKilled, raise its memory limit. Otherwise, read the panic with kubectl
    logs --previous, and correct the setting that triggers it or upgrade the driver to a release
    with the fix.
  ja: OOMKilled なら、コンテナのメモリの limit を引き上げます。それ以外では、kubectl logs --previous でパニックの内容を読み、原因の設定を修正するか、修正済みのリリースにドライバーをアップグレードします。
risk:
  en: Changing the driver can restart its node plugin, which breaks existing mounts if it uses FUSE.
  ja: FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/976
  - https://github.com/ceph/ceph-csi/issues/3402
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a02d23b051fe89eeaa72a8235a2d3869c/docs/troubleshooting.md
  - https://github.com/digitalocean/csi-digitalocean/issues/24
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Unavailable desc = error
    reading from server: EOF
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Unavailable desc = transport
    is closing
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Unavailable desc = all
    SubConns are in TransientFailure
near_misses:
  - >-
    Failed to create pod sandbox: rpc error: code = Unavailable desc = transport is closing
