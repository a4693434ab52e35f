title: Failed to locate an available port in the range
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to locate an available port in the range'
summary:
  en: >-
    The EFS mount found no free local port, likely because leftover TLS tunnel processes hold all of
    them on the node.
  ja: EFS のマウントに使えるローカルポートがありません。ノードに残った TLS トンネルのプロセスがすべて占有している可能性があります。
explanation:
  en: >-
    Each TLS mount runs a tunnel on its own port from a fixed range. If the efs-utils watchdog does
    not stop tunnels after unmounting, pods that start often use up the range.
  ja: TLS を使うマウントは、決まった範囲のポートを 1 つずつ使ってトンネルを起動します。アンマウント後に efs-utils の watchdog がトンネルを停止しないと、頻繁に起動する Pod が範囲を使い切ります。
confirm:
  command: grep -lE 'stunnel|efs-proxy' /proc/*/comm
  en: >-
    On the pod's node, count the tunnel processes. Hundreds of processes, far more than the node has
    EFS mounts, confirm the cause.
  ja: Pod のノードで実行します。ノードの EFS マウントの数を大きく超える、数百のプロセスが表示されます。
fix:
  en: >-
    Drain and reboot the node to release the ports, then uncordon it. Upgrade the EFS CSI driver,
    because older versions leak tunnels.
  ja: ノードをドレインして再起動し、ポートを解放します。その後、ノードを uncordon します。古いバージョンではトンネルが残るため、EFS CSI ドライバーをアップグレードします。
  by_hand: [drain-node]
risk:
  en: >-
    Draining a node restarts its pods and deletes their emptyDir data. Upgrading the driver can hang
    existing EFS mounts, so drain each node first.
  ja: ドレインするとノードの Pod が再起動し、emptyDir のデータは失われます。ドライバーのアップグレードで既存の EFS マウントがハングすることがあるため、先に各ノードをドレインしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/103
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/281
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1353
  - https://github.com/aws/efs-utils/issues/35
examples:
  - >-
    Output: Failed to locate an available port in the range [20049, 20449], try specifying a
    different port range in /etc/amazon/efs/efs-utils.conf
near_misses:
  - >-
    Could not start amazon-efs-mount-watchdog, unrecognized init system "aws-efs-csi-dri"
