title: 'Failed StartTransientUnit with Call.Err: dbus: connection closed'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed StartTransientUnit with Call.Err: dbus: connection closed'
summary:
  en: >-
    The S3 mount failed, likely because the Mountpoint CSI driver lost its connection to systemd and
    did not reconnect.
  ja: S3 のマウントに失敗しました。Mountpoint CSI ドライバーが systemd への接続を失い、再接続していない可能性があります。
explanation:
  en: >-
    Version 1 of the driver asks the node's systemd, over D-Bus, to start Mountpoint. Before version
    1.15, the node plugin does not reconnect after losing that connection.
  ja: バージョン 1 のドライバーは、D-Bus 経由でノードの systemd に Mountpoint を起動させます。1.15 より前のノードプラグインは、この接続が切れても再接続しません。
confirm:
  command: kubectl get daemonset s3-csi-node -n kube-system -o wide
  en: Check the driver's image version. Versions before 1.15 are affected.
  ja: ドライバーのイメージのバージョンを確認します。1.15 より前が該当します。
fix:
  en: >-
    Upgrade the driver to 1.15 or later. Until then, restart the s3-csi-node pod on the affected
    node.
  ja: ドライバーを 1.15 以降にアップグレードします。それまでは、該当ノードの s3-csi-node Pod を再起動します。
risk:
  en: Before you upgrade the driver to version 2, read its upgrade guide.
  ja: ドライバーをバージョン 2 にアップグレードする場合は、先にアップグレードガイドを読んでください。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/309
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/CHANGELOG.md
examples:
  - >-
    Mount failed: Failed to start transient systemd service: Failed StartTransientUnit with
    Call.Err: dbus: connection closed by user output:
near_misses:
  - >-
    dbus: connection closed by user
