title: Transport endpoint is not connected
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - ''': transport endpoint is not connected'
  - '’: transport endpoint is not connected'
  - 'transport endpoint is not connected: ''/'
  - ': /*: transport endpoint is not connected'
  - 'stat /*: transport endpoint is not connected'
  - 'open /*: transport endpoint is not connected'
  - 'mkdir /*: transport endpoint is not connected'
  - 'read /*: transport endpoint is not connected'
  - 'write /*: transport endpoint is not connected'
  - 'cannot access /*: transport endpoint is not connected'
  - 'Exception: /*(transport endpoint is not connected)'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - 'getpeername'
  - 'shutdown'
  - 'socket'
  - 'tcp'
  - 'setsockopt'
  - 'recv('
  - 'send('
summary:
  en: >-
    The volume is disconnected, likely because the FUSE process that served it crashed or its CSI
    pod restarted.
  ja: ボリュームが切断されています。ボリュームを提供する FUSE プロセスがクラッシュしたか、CSI の Pod が再起動した可能性があります。
explanation:
  en: >-
    A FUSE mount, such as s3fs, gcsfuse, blobfuse, JuiceFS or GlusterFS, works only while its
    process runs. That process often lives in the CSI node pod or a mount pod, and ends with an
    upgrade or an OOM kill. Most drivers cannot reconnect a running container.
  ja: s3fs、gcsfuse、blobfuse、JuiceFS、GlusterFS などの FUSE マウントは、そのプロセスが動いている間だけ使えます。プロセスは多くの場合 CSI のノード Pod かマウント用の Pod にあり、アップグレードや OOM kill で終了します。ほとんどのドライバーは、実行中のコンテナを再接続できません。
confirm:
  command: kubectl get pods -A -o wide --field-selector spec.nodeName=NODE_NAME
  en: >-
    Look for a CSI node pod, mount pod or FUSE sidecar that restarted or is younger than the
    application's pod.
  ja: 再起動した、またはアプリケーションの Pod より新しい、CSI のノード Pod、マウント用の Pod、FUSE のサイドカーを探します。
fix:
  en: >-
    Replace the pod, so that the volume is mounted again. If the FUSE process was OOM-killed, raise
    its memory limit.
  ja: Pod を置き換えて、ボリュームをマウントし直します。FUSE プロセスが OOM で強制終了されていた場合は、そのメモリ制限を引き上げます。
  action: restart-workload
risk:
  en: Writes that the FUSE process had not uploaded may be lost.
  ja: FUSE プロセスがアップロードしていなかった書き込みは、失われることがあります。
sources:
  - https://github.com/kadalu/kadalu/issues/1003
  - https://github.com/ceph/ceph-csi/pull/282
  - https://github.com/juicedata/juicefs-csi-driver/issues/1640
examples:
  - >-
    df: '/test': Transport endpoint is not connected
  - >-
    OSError: [Errno 107] Transport endpoint is not connected: '/mnt/models'
near_misses:
  - >-
    net/http: getpeername: transport endpoint is not connected
  - >-
    OSError: [Errno 107] Transport endpoint is not connected
  - >-
    connection error: Transport endpoint is not connected (os error 107)
