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
    If the error is more than 30 minutes old (the default interval of the driver's full sync) and no
    VM has the disk attached, delete the stale VolumeAttachment so that it is recreated. Upgrade the
    driver if it is old. If several clusters have the same cluster-id in their driver configuration,
    ask VMware support how to make it unique.
  ja: フル同期(デフォルトでは 30 分ごと)の後もエラーが続き、どの VM にもディスクがアタッチされていない場合は、古い VolumeAttachment を削除して再作成させる。ドライバーが古い場合はアップグレードします。複数のクラスターで cluster-id が同じ場合は、一意にする方法を VMware のサポートに相談します。
risk:
  en: >-
    Deleting a VolumeAttachment while its disk is mounted can corrupt the data, so first check in
    vCenter that no VM has the disk attached. Keep the PV and PVC. If you change the driver's
    cluster-id setting, operations on existing volumes can fail.
  ja: ディスクのマウント中に VolumeAttachment を削除するとデータが破損することがあるため、どの VM にもアタッチされていないことを先に vCenter で確認してください。PV と PVC は残してください。ドライバーの cluster-id を変更すると、既存のボリュームの操作に失敗することがあります。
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
