title: UnmountVolume.TearDown failed for volume
simulated: true
operation: unmount
persistence: unknown
confidence: certain
patterns:
  - 'UnmountVolume.TearDown failed'
  - 'UnmountDevice failed for volume'
  - 'DetachVolume.Detach failed'
  - 'volume attachment is being deleted'
  - 'detachError'
summary:
  en: The volume cannot be unmounted or detached from its node, so no other node can use it.
  ja: ボリュームをノードからアンマウントまたはデタッチできないため、ほかのノードで使えません。
explanation:
  en: >-
    The pod's events do not show these errors. A failed unmount keeps the old pod Terminating and is
    reported in the kubelet log. A failed detach is reported in status.detachError of the
    VolumeAttachment. Kubernetes keeps retrying, but never forces a detach from a Ready node.
  ja: これらのエラーは Pod のイベントには表示されません。アンマウントの失敗は kubelet のログに記録され、古い Pod は Terminating のままになります。デタッチの失敗は VolumeAttachment の status.detachError に記録されます。Kubernetes は再試行を続けますが、Ready のノードから強制的にデタッチすることはありません。
confirm:
  command: kubectl describe volumeattachments
  en: Look for a Detach Error. If there is none, search the kubelet log on the old node for Unmount.
  ja: Detach Error を探します。なければ、元のノードの kubelet のログで Unmount を検索します。
fix:
  en: >-
    Paste the VolumeAttachment or the kubelet's error into the diagnosis (tsunagu why), which looks
    for the specific cause and its fix.
  ja: VolumeAttachment または kubelet のエラーを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
then:
  - en: >-
      If the mount point is busy, stop the process that uses it. If a detach makes no progress,
      check that the driver's external-attacher is running.
    ja: マウントポイントが使用中であれば、使っているプロセスを停止します。デタッチが進まない場合は、ドライバーの external-attacher が動いているか確認します。
risk:
  en: >-
    Do not detach a mounted disk by hand or remove the finalizer of its VolumeAttachment. Either can
    corrupt the data.
  ja: マウント中のディスクを手動でデタッチしたり、VolumeAttachment のファイナライザーを外したりしないでください。データが破損するおそれがあります。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    UnmountVolume.TearDown failed for volume "data" : unmount failed: exit status 32
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : volume attachment is being deleted
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"
