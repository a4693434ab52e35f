title: volume … hasn't been attached yet
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'special device /dev/longhorn/* does not exist'
  - 'volume *hasn''t been attached yet'
  - 'staging path is no longer valid for volume'
summary:
  en: >-
    The mount failed because the Longhorn volume is not attached, likely because Longhorn is
    reattaching it after a crash or reboot.
  ja: Longhorn でボリュームがアタッチされていないため、マウントに失敗しました。クラッシュや再起動の後に再アタッチしている途中の可能性があります。
explanation:
  en: >-
    Kubernetes considers the volume attached, but Longhorn has no device for it on the node. The
    error normally clears when the engine is running again. If it persists, the volume may be
    faulted, or the engine may keep failing to start on that node. A stale VolumeAttachment prevents
    Kubernetes from attaching the volume again.
  ja: Kubernetes はボリュームをアタッチ済みとみなしていますが、Longhorn のデバイスがノードにありません。通常はエンジンが再び動作すると解消します。続く場合は、ボリュームが faulted になっているか、そのノードでエンジンの起動に失敗し続けている可能性があります。古い VolumeAttachment が残っていると、Kubernetes は再アタッチしません。
confirm:
  command: kubectl get volumes.longhorn.io PV_NAME -n longhorn-system
  en: Check whether STATE becomes attached on the pod's node, and whether ROBUSTNESS is faulted.
  ja: Pod のノードで STATE が attached になるかと、ROBUSTNESS が faulted でないかを確認します。
fix:
  en: >-
    Wait a few minutes. If the error persists and the volume is not faulted, scale the workload to
    zero.
  ja: 数分待ちます。エラーが続き、ボリュームが faulted でなければ、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: >-
      When the VolumeAttachment is gone, scale back up. If the error returns, check iscsid and the
      node's instance-manager log.
    ja: VolumeAttachment が消えたら、レプリカ数を戻します。再発する場合は、iscsid とそのノードの instance-manager のログを確認します。
    action: start-workload
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/node_server.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-readonly-or-io-error.md
  - https://github.com/longhorn/longhorn/issues/376
  - https://github.com/longhorn/longhorn/issues/5290
  - https://github.com/longhorn/longhorn/issues/2101
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-342e" : rpc error: code = InvalidArgument desc =
    volume pvc-342e hasn't been attached yet
  - >-
    mount: special device /dev/longhorn/pvc-00d0 does not exist
  - >-
    rpc error: code = FailedPrecondition desc = NodePublishVolume: staging path is no longer valid
    for volume pvc-1f0c
  - >-
    rpc error: code = InvalidArgument desc = volume restored-db hasn't been attached yet
near_misses:
  - >-
    Volume not attached according to node status for volume "pvc-342e"
