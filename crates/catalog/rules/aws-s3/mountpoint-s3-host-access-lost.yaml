operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to read /host/proc/mounts'
  - 'open /host/proc/mounts: invalid argument'
  - 'Failed StartTransientUnit with Call.Err: dbus: connection closed'
summary:
  en: >-
    The S3 mount failed, likely because of a known bug in 1.x Mountpoint CSI drivers that lose
    access to the host's mount table or systemd.
  ja: S3 のマウントに失敗しました。Mountpoint CSI ドライバー 1.x がホストのマウントテーブルや systemd にアクセスできなくなる、既知の不具合の可能性があります。
explanation:
  en: >-
    Before version 1.12 of the driver, the node plugin can fail to read /host/proc/mounts, mostly on
    newly started nodes. Before version 1.15, it does not reconnect after losing its D-Bus
    connection to systemd.
  ja: 1.12 より前のノードプラグインは、主に起動直後のノードで /host/proc/mounts を読み取れなくなることがあります。1.15 より前は、systemd への D-Bus 接続が切れても再接続しません。
confirm:
  command: kubectl get daemonset s3-csi-node -n kube-system -o wide
  en: >-
    Check the driver's image version.
  ja: ドライバーのイメージのバージョンを確認します。
fix:
  en: >-
    Upgrade the driver to 1.15 or later. Until then, restart the s3-csi-node pod on the affected
    node.
  ja: ドライバーを 1.15 以降にアップグレードする。それまでは、該当ノードの s3-csi-node Pod を再起動します。
risk:
  en: >-
    Restarting the s3-csi-node pod delays new S3 mounts on that node. Read the upgrade guide before
    you upgrade the driver to version 2.
  ja: s3-csi-node の Pod の再起動中は、そのノードでの新しい S3 のマウントが待たされます。バージョン 2 に移行する前に、アップグレードガイドを読んでください。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/174
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/516
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/309
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/CHANGELOG.md
examples:
  - >-
    Could not check if "/var/lib/kubelet/pods/1f0c/mount" is a mount point: stat
    /var/lib/kubelet/pods/1f0c/mount: no such file or directory, Failed to read /host/proc/mounts:
    open /host/proc/mounts: invalid argument
  - >-
    Mount failed: Failed to start transient systemd service: Failed StartTransientUnit with
    Call.Err: dbus: connection closed by user output:
near_misses:
  - >-
    dbus: connection closed by user
