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
    The EFS mount helper failed, likely because of a bug or a broken efs-utils.conf in this version
    of the driver's image.
  ja: EFS のマウントヘルパーが失敗しました。このバージョンのドライバーのイメージに、不具合か壊れた efs-utils.conf がある可能性があります。
explanation:
  en: >-
    The driver runs the mount helper, mount.efs, which starts a TLS tunnel. The helper can fail with
    a "No section" error if an image with the latest tag is used with older manifests. Old driver
    versions can also fail when mounting an access point or many volumes at once. Another possible
    cause is that the node plugin is short of memory.
  ja: ドライバーは mount.efs を実行し、mount.efs が TLS トンネルを起動します。latest タグのイメージが古いマニフェストと合わず、「No section」エラーになった例があります。古いバージョンは、アクセスポイントや多数の同時マウントでも失敗します。ノードプラグインのメモリ不足も考えられます。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-node
  en: >-
    Check the image tag, and look for restarts and OOMKilled.
  ja: イメージのタグと、再起動や OOMKilled の有無を確認します。
fix:
  en: >-
    Upgrade to a current release, with the image pinned to the version of its chart or manifests. If
    only one node fails, restart the efs-csi-node pod on that node. If the pod was OOMKilled, raise
    its memory limit.
  ja: 現行のリリースにアップグレードし、イメージをチャートやマニフェストと同じバージョンに固定する。1 つのノードだけで失敗する場合はその efs-csi-node Pod を再起動し、強制終了されていればメモリの limit を引き上げます。
risk:
  en: >-
    Restarting or upgrading efs-csi-node can hang the EFS mounts on that node. Update one node at a
    time, and drain it first.
  ja: efs-csi-node の再起動やアップグレードにより、そのノードの EFS のマウントがハングすることがあります。1 ノードずつ、先に drain してから更新してください。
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
