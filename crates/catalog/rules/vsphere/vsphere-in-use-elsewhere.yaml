operation: attach
persistence: unknown
confidence: likely
fault: in-use-elsewhere
patterns:
  - 'resource ''volume'' is in use'
  - 'failed to attach cns volume*types.ResourceInUse'
  - 'attach*Failed to add disk ''scsi'
unless:
  - 'failed to delete volume'
  - 'VolumeFailedDelete'
summary:
  en: The vSphere volume is in use, likely because it is still attached to another VM.
  ja: vSphere のボリュームが使用中です。別の VM にアタッチされたままの可能性があります。
explanation:
  en: >-
    The error clears if a detach is in progress. It persists if a Node was deleted before its
    volumes were detached, or if the disk was attached outside Kubernetes, because the driver does
    not clean up attachments that Kubernetes does not know about.
  ja: デタッチの途中なら自然に解消します。ボリュームのデタッチ前に Node を削除した場合や、Kubernetes の外でアタッチした場合は解消しません。ドライバーは Kubernetes が把握していないアタッチを片付けないためです。
confirm:
  command: kubectl get volumeattachments | grep PV_NAME
  en: >-
    Look for an attachment to another node. If there is none, find the VM under Container Volumes in
    vCenter.
  ja: 別のノードへのアタッチを探します。なければ、vCenter の「コンテナ ボリューム」で VM を調べます。
fix:
  en: >-
    Stop any pod that still uses the volume. If the attachment is stale, detach the disk from the
    old VM in vCenter, keeping its files. When removing nodes, wait until their VolumeAttachments
    are gone.
  ja: ボリュームをまだ使っている Pod を停止する。不要なアタッチが残っている場合は、vCenter でファイルを残したまま元の VM からディスクをデタッチします。ノードを削除するときは、VolumeAttachment がなくなるまで待ちます。
risk:
  en: >-
    Detaching a mounted disk can corrupt it, so first make sure that the old VM is off or has
    unmounted it. Choosing "Delete files from datastore" in vCenter, or deleting that VM, can
    destroy the volume.
  ja: マウント中のディスクをデタッチすると破損するおそれがあるため、先に元の VM が停止済みかアンマウント済みであることを確認してください。「データストアからファイルを削除」を選んだり VM を削除したりすると、ボリュームが失われることがあります。
lesson: node-failure
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/320
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/359
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2506
  - https://github.com/kubernetes/kubernetes/issues/75738
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Failed to
    attach disk: "7feae4b8" with node: "vm-2" err The resource 'volume' is in use.
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : Failed to add disk 'scsi0:1'.
near_misses:
  - >-
    VolumeFailedDelete failed to delete volume: "04639723", LocalizedMessage: "The resource 'volume'
    is in use."
