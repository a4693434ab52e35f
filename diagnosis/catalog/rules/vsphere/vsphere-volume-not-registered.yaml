title: The input volume … is not registered as a CNS volume
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'is not registered as a CNS volume'
  - 'is not registered as CNS Volume'
  - 'input volume * is not a CNS volume'
  - 'volumeID*not found in QueryVolume'
overrides:
  - vsphere-disk-uuid-disabled
summary:
  en: >-
    The vSphere volume cannot be attached or detached, likely because vCenter lost its record of the
    volume and the VolumeAttachment is stale.
  ja: vSphere のボリュームをアタッチまたはデタッチできません。vCenter のボリュームの記録が失われ、VolumeAttachment が古いままになっている可能性があります。
explanation:
  en: >-
    vCenter tracks volumes in Cloud Native Storage (CNS). When a CNS record is lost, the disk
    usually still exists, but the driver's periodic full sync does not always register it again.
    Clusters that have the same cluster-id in their driver configuration can remove each other's
    records.
  ja: vCenter は Cloud Native Storage (CNS) でボリュームを管理します。CNS の記録が失われても通常ディスク自体は残っていますが、ドライバーの定期的なフル同期で再登録されるとは限りません。ドライバーの設定の cluster-id が同じクラスター同士は、互いの記録を削除することがあります。
confirm:
  command: kubectl get volumeattachments | grep PV_NAME
  en: >-
    Compare the VolumeAttachment's node and attached state with the disks of that node's VM in
    vCenter.
  ja: ノードと状態を、vCenter 上のその VM のディスクと比較します。
fix:
  en: >-
    Wait 30 minutes for the driver's full sync. If the error remains, check in vCenter that no VM
    has the disk attached, and copy its VMDK as a backup.
  ja: ドライバーの完全同期を 30 分待ちます。エラーが続く場合は、どの VM にもディスクがアタッチされていないことを vCenter で確認し、バックアップとして VMDK をコピーします。
then:
  - en: >-
      Delete the stale VolumeAttachment. If it stays, remove its finalizer, because the driver
      cannot detach an unregistered volume. If the error returns, ask VMware support to register the
      disk again.
    ja: 古い VolumeAttachment を削除します。ドライバーは未登録のボリュームをデタッチできないため、消えない場合はファイナライザーを外します。再発する場合は、VMware のサポートにディスクの再登録を依頼します。
    risky: true
risk:
  en: >-
    Deleting a VolumeAttachment while its disk is mounted can corrupt the data. Keep the PV and PVC.
  ja: ディスクのマウント中に VolumeAttachment を削除すると、データが破損することがあります。PV と PVC は残してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2954
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/163
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/570
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/v2.2.0/docs/book/driver-deployment/installation.md
examples:
  - >-
    rpc error: code = Internal desc = failed to attach disk: "c9a7" with node: "423a" err failed to
    attach cns volume: The input volume c9a7 is not registered as a CNS volume.
near_misses:
  - >-
    Volume c9a7 is already registered as a CNS volume
