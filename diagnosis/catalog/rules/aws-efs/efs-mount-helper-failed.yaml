title: 'Traceback (most recent call last): File "/sbin/mount.efs"'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'File "/sbin/mount.efs", line'
  - 'Could not mount "fs-*exit status 255'
  - 'Could not mount "" at'
  - 'Failed to initialize TLS tunnel'
  - 'Failed to start TLS tunnel'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'efs-utils'
  - 'mount.efs'
  - 'Could not mount "fs-'
  - 'for fs-'
  - 'stunnel'
  - 'Could not mount "" at "*efs'
summary:
  en: >-
    The EFS mount helper failed, likely because the driver's node plugin ran out of memory or its
    image is faulty.
  ja: EFS のマウントヘルパーが失敗しました。ドライバーのノードプラグインのメモリが不足したか、イメージに不具合がある可能性があります。
explanation:
  en: >-
    The node plugin, efs-csi-node, runs the mount helper, mount.efs, which starts a TLS tunnel. The
    helper can fail if the plugin is short of memory, or if efs-utils.conf is broken because the
    image does not match the manifests. Old driver versions can also fail when mounting an access
    point or many volumes at once.
  ja: ノードプラグイン(efs-csi-node)はマウントヘルパー mount.efs を実行し、mount.efs が TLS トンネルを起動します。プラグインのメモリが不足している場合や、イメージがマニフェストと合わず efs-utils.conf が壊れている場合に失敗します。古いバージョンは、アクセスポイントや多数の同時マウントでも失敗します。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-node
  en: >-
    Check whether the efs-csi-node pods have restarted or were OOMKilled, and note the driver's
    image tag.
  ja: efs-csi-node Pod の再起動や OOMKilled の有無と、ドライバーのイメージのタグを確認します。
fix:
  en: >-
    If an efs-csi-node pod was OOMKilled, raise its memory limit. Otherwise, upgrade the driver to a
    current release, and pin the image to the version of its chart or manifests. If only one node is
    affected, try restarting the efs-csi-node pod on that node.
  ja: efs-csi-node Pod が OOMKilled になっていれば、メモリの limit を引き上げます。それ以外の場合は、ドライバーを現行のリリースにアップグレードし、イメージをチャートやマニフェストと同じバージョンに固定します。1 つのノードだけで失敗する場合は、その efs-csi-node Pod の再起動を試します。
risk:
  en: Restarting or upgrading efs-csi-node can hang a node's EFS mounts, so drain each node first.
  ja: efs-csi-node の再起動やアップグレードで EFS のマウントがハングすることがあるため、先に各ノードをドレインしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/192
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/152
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/887
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/765
  - https://github.com/aws/efs-utils/issues/72
  - https://github.com/aws/efs-utils/issues/27
  - https://github.com/aws/efs-utils/issues/112
examples:
  - >-
    Output: Traceback (most recent call last): File "/sbin/mount.efs", line 1375, in <module> main()
    ConfigParser.NoSectionError: No section: 'mount'
  - >-
    Could not mount "" at "/var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/efs-pv/mount": mount
    failed: waitid: no child processes
near_misses:
  - >-
    Could not start amazon-efs-mount-watchdog, unrecognized init system "aws-efs-csi-dri"
