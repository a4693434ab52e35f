title: 'open /host/proc/mounts: invalid argument'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to read /host/proc/mounts'
  - 'open /host/proc/mounts: invalid argument'
summary:
  en: >-
    The S3 mount failed, likely because of a known bug that prevents the Mountpoint CSI driver from
    reading the node's mount table.
  ja: S3 のマウントに失敗しました。Mountpoint CSI ドライバーがノードのマウントテーブルを読み取れなくなる、既知の不具合の可能性があります。
explanation:
  en: >-
    The node plugin reads the node's mount table from /host/proc/mounts. Before version 1.12 of the
    driver, this can fail, mostly on newly started nodes.
  ja: ノードプラグインは、ノードのマウントテーブルを /host/proc/mounts から読み取ります。1.12 より前のドライバーでは、主に起動直後のノードでこれに失敗することがあります。
confirm:
  command: kubectl get daemonset s3-csi-node -n kube-system -o wide
  en: Check the driver's image version. Versions before 1.12 are affected.
  ja: ドライバーのイメージのバージョンを確認します。1.12 より前が該当します。
fix:
  en: >-
    Upgrade the driver to 1.12 or later. Until then, restart the s3-csi-node pod on the affected
    node.
  ja: ドライバーを 1.12 以降にアップグレードします。それまでは、該当ノードの s3-csi-node Pod を再起動します。
risk:
  en: Before you upgrade the driver to version 2, read its upgrade guide.
  ja: ドライバーをバージョン 2 にアップグレードする場合は、先にアップグレードガイドを読んでください。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/174
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/516
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/CHANGELOG.md
examples:
  - >-
    Could not check if "/var/lib/kubelet/pods/1f0c/mount" is a mount point: stat
    /var/lib/kubelet/pods/1f0c/mount: no such file or directory, Failed to read /host/proc/mounts:
    open /host/proc/mounts: invalid argument
near_misses:
  - >-
    open /proc/mounts: invalid argument
