title: 'failed to stage volume: multipathd is not running'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to stage volume: multipathd is not running'
  - 'failed to discover multipath device'
  - 'multipath device not found when it is expected'
  - 'multipathd: unsupported find_multipaths'
summary:
  en: >-
    The driver found no multipath device, likely because multipathd is not running on the node or
    find_multipaths is not "no".
  ja: ドライバーがマルチパスデバイスを見つけられません。ノードで multipathd が動作していないか、find_multipaths が "no" になっていない可能性があります。
explanation:
  en: >-
    Trident requires multipathd for iSCSI, and democratic-csi requires it when a volume has several
    portals. With other find_multipaths values, or a blacklist that matches the disks, multipathd
    may not create the device that the driver waits for.
  ja: Trident は iSCSI に multipathd を必要とし、democratic-csi もボリュームに複数のポータルがある場合に必要とします。find_multipaths がほかの値の場合や blacklist がディスクに一致する場合は、ドライバーが待つデバイスを multipathd が作成しないことがあります。
confirm:
  command: systemctl status multipathd
  en: >-
    On the pod's node, check whether multipathd is active. If it is, check find_multipaths and the
    blacklist in /etc/multipath.conf.
  ja: Pod のノードで実行します。サービスが active なら、/etc/multipath.conf の find_multipaths と blacklist を確認します。
fix:
  en: >-
    On every node, blacklist local and Longhorn disks in /etc/multipath.conf. Then install
    multipath-tools or device-mapper-multipath, and enable and start multipathd. For Trident, set
    "find_multipaths no" in the defaults section. On OpenShift, use a MachineConfig.
  ja: すべてのノードで、/etc/multipath.conf の blacklist にローカルディスクと Longhorn のディスクを追加してから、multipath-tools または device-mapper-multipath をインストールし、multipathd を有効化して起動します。Trident では defaults セクションに find_multipaths no を設定します。OpenShift では MachineConfig を使います。
risk:
  en: >-
    Starting multipathd makes it claim every disk that is not blacklisted, which can prevent those
    disks from mounting. On OpenShift, applying a MachineConfig reboots the nodes.
  ja: multipathd は除外されていないすべてのディスクを占有するため、そのディスクをマウントできなくなることがあります。MachineConfig を適用するとノードが再起動します。
lesson: volumes
sources:
  - https://github.com/NetApp/trident/issues/920
  - https://github.com/NetApp/trident/issues/608
  - https://github.com/siderolabs/extensions/issues/134
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
  - https://github.com/NetApp/trident/blob/71dd7161840c3d1ef0be16a97891f745e9224e27/utils/iscsi/iscsi.go
examples:
  - >-
    MapVolume.SetUpDevice failed for volume "pvc-3573" : rpc error: code = Internal desc = failed to
    stage volume: multipathd is not running
near_misses:
  - >-
    level=debug msg="Could not find multipath device for device." device=sdb
