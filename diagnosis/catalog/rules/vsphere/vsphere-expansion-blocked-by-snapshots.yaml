title: 'volume: … with existing snapshots … cannot be expanded'
operation: expand
persistence: permanent
confidence: likely
patterns:
  - 'with existing snapshots*cannot be expanded'
  - 'Expanding volume with snapshots is not allowed'
  - 'Hot-extend is currently supported only for*without snapshots'
  - 'cannot be performed on partial chains*DiskLib_Grow'
summary:
  en: The vSphere volume cannot be expanded, likely because it has snapshots.
  ja: vSphere のボリュームを拡張できません。スナップショットがある可能性があります。
explanation:
  en: >-
    The driver refuses to expand a volume while any snapshot of it exists, including snapshots taken
    by a backup tool.
  ja: バックアップツールが作成したものも含め、スナップショットが 1 つでもある間、ドライバーはボリュームの拡張を拒否します。
confirm:
  command: kubectl get volumesnapshot -n NAMESPACE
  en: >-
    Look for snapshots whose source is this PVC. If there are none, look in vCenter for snapshots of
    the disk or the node's VM.
  ja: この PVC をソースとするスナップショットを探します。なければ、vCenter でディスクやノードの VM のスナップショットを探します。
fix:
  en: >-
    Back up the volume to other storage, delete the PVC's VolumeSnapshots, and expand the PVC again.
    To keep the snapshots, copy the data to a new, larger PVC instead.
  ja: ボリュームを別のストレージにバックアップし、PVC の VolumeSnapshot を削除してから、もう一度拡張します。スナップショットを残す場合は、代わりに、より大きい新しい PVC にデータをコピーします。
risk:
  en: Deleting a snapshot is permanent, and backups that depend on it stop working.
  ja: スナップショットの削除は元に戻せず、それに依存するバックアップも使えなくなります。
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/vanilla/controller.go
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/syncer/admissionhandler/validatepvc.go
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2311
examples:
  - >-
    volume: 0a1b with existing snapshots [0a1b+2c3d] cannot be expanded. Please delete snapshots
    before expanding the volume
  - >-
    Expanding volume with snapshots is not allowed
  - >-
    The disk extend operation failed: Hot-extend is currently supported only for VMFS flat virtual
    disks without snapshots opened in persistent mode
near_misses:
  - >-
    volume: 0a1b with existing snapshots [0a1b+2c3d] cannot be deleted, please delete snapshots
    before deleting the volume
