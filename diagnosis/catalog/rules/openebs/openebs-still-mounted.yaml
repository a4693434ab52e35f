title: Volume pvc-… still mounted on node
operation: mount
persistence: unknown
confidence: likely
fault: in-use-elsewhere
patterns:
  - 'Volume pvc-* still mounted on node'
  - 'is already mounted at more than one place'
summary:
  en: >-
    OpenEBS Jiva or cStor refused the mount, likely because a previous pod still has the volume
    mounted.
  ja: OpenEBS Jiva または cStor がマウントを拒否しました。以前の Pod がまだボリュームをマウントしている可能性があります。
explanation:
  en: >-
    These drivers record where a volume is mounted and refuse another mount until it is released. A
    rolling update keeps the old pod running. The record can also remain after an unclean shutdown.
    Jiva and cStor were retired in OpenEBS 4.0, so plan a migration to Mayastor or Local PV.
  ja: これらのドライバーはボリュームのマウント先を記録し、解放されるまで別のマウントを拒否します。ローリングアップデートでは古い Pod が動き続けます。異常終了の後に記録だけが残ることもあります。Jiva と cStor は OpenEBS 4.0 で廃止されたため、Mayastor または Local PV への移行を計画してください。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Look for another pod under Used By. If there is none, check the mounts on the previous node.
  ja: Used By に別の Pod がないか確認します。なければ、以前のノードのマウントを確認します。
fix:
  en: >-
    Stop the old pod, and use the Recreate strategy for a Deployment. If no pod is left, read the
    CSI node plugin's log on the previous node to see why the unmount failed.
  ja: 古い Pod を停止し、Deployment では Recreate 戦略を使います。Pod が残っていない場合は、以前のノードの CSI ノードプラグインのログで、アンマウントに失敗した理由を調べます。
  by_hand: [stop-pods]
risk:
  en: >-
    Stopping the old pod causes downtime. Do not clear the driver's record of the mount while the
    volume is still mounted, because a second mount can corrupt the volume.
  ja: 古い Pod を停止すると停止時間が生じます。二重マウントでボリュームが破損することがあるため、マウントされたままドライバーのマウント記録を消さないでください。
lesson: rollout
sources:
  - https://github.com/openebs-archive/cstor-csi/blob/17d3da9b57c09311b5a9a33b4371a5296d496ae0/pkg/driver/node_utils.go
  - https://github.com/openebs-archive/jiva-operator/blob/1647a98fb09db2432a29771ce7ddc12c8d19f1c8/pkg/driver/node.go
  - https://github.com/openebs/openebs/issues/3709
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Volume
    pvc-1f0c still mounted on node worker-1
near_misses:
  - >-
    mount: /data: /dev/sdb already mounted on /data.
