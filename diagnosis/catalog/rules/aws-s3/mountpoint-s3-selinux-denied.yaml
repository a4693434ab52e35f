title: 'Failed to start systemd unit on host: SELinux policy denies access'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'Failed to start systemd unit on host*SELinux policy denies access'
overrides:
  - csi-node-permission-denied
summary:
  en: >-
    The mount failed because the node's SELinux policy does not allow the Mountpoint for Amazon S3
    CSI driver to start a systemd unit.
  ja: ノードの SELinux ポリシーが Mountpoint for Amazon S3 CSI ドライバーによる systemd ユニットの起動を許可していないため、マウントに失敗しました。
explanation:
  en: >-
    Version 1 of the driver runs Mountpoint as a systemd unit on the node. Bottlerocket enforces an
    SELinux policy that blocks this for driver versions earlier than 1.4.0. The policy of another
    operating system can also block it.
  ja: バージョン 1 のドライバーは、Mountpoint をノード上の systemd ユニットとして実行します。Bottlerocket の SELinux ポリシーは、1.4.0 より前のドライバーによるこの操作を拒否します。ほかの OS のポリシーでも拒否されることがあります。
confirm:
  command: kubectl get daemonset s3-csi-node -n kube-system -o wide
  en: In the IMAGES column, check whether the driver's version is earlier than 1.4.0.
  ja: IMAGES 列で、ドライバーのバージョンが 1.4.0 より前か確認します。
fix:
  en: >-
    On Bottlerocket, upgrade the driver to version 1.4.0 or later. On another operating system, find
    the denial in the node's audit log, and allow that action in the SELinux policy.
  ja: Bottlerocket では、ドライバーを 1.4.0 以降にアップグレードしてください。ほかの OS では、ノードの監査ログで拒否の記録を探し、その操作を SELinux ポリシーで許可します。
risk:
  en: >-
    If you change the SELinux policy, allow the action only for the driver. A container that can
    start systemd units has full access to the node.
  ja: SELinux ポリシーを変更する場合は、ドライバーにだけ許可してください。systemd ユニットを起動できるコンテナは、ノードのすべてにアクセスできます。
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/86
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/160
  - https://github.com/awslabs/mountpoint-s3/issues/769
examples:
  - >-
    MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not mount
    "bucket" at "/var/lib/kubelet/pods/7d6f/volumes/kubernetes.io~csi/s3-pv/mount": Mount failed:
    Failed to start systemd unit on host: SELinux policy denies access: Permission denied output:
near_misses:
  - >-
    Failed to restart nginx.service: SELinux policy denies access.
