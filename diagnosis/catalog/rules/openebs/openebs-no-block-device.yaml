title: no devices found matching the criteria
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'no blockdevices found'
  - 'no devices found matching the criteria'
  - 'could not find a device with matching resource requirements'
context:
  - 'blockdevice'
  - 'openebs'
  - 'bdc-pvc-'
summary:
  en: >-
    OpenEBS cannot claim a disk, likely because the node has no unclaimed block device that matches
    the PVC.
  ja: OpenEBS がディスクを確保できません。PVC に合う未使用のブロックデバイスがノードにない可能性があります。
explanation:
  en: >-
    Local PV Device gives each PVC a whole device. It must be Active and Unclaimed, be on the pod's
    node, be large enough, and match the StorageClass's tag and filesystem. OpenEBS 4.0 removed
    Local PV Device.
  ja: Local PV Device は、PVC ごとにデバイスを丸ごと割り当てます。デバイスは Active かつ Unclaimed で、Pod のノードにあり、十分な容量を持ち、StorageClass のタグとファイルシステムに一致する必要があります。Local PV Device は OpenEBS 4.0 で削除されました。
confirm:
  command: kubectl get blockdevices -n openebs -o wide
  en: Compare each block device's node, size and claim state with what the PVC needs.
  ja: ノード、サイズ、割り当て状態を PVC と比べます。
fix:
  en: >-
    Attach one empty disk per PVC, or schedule the pod on a node that has one. To share a disk among
    PVCs, use Local PV Hostpath or LVM.
  ja: PVC ごとに空のディスクを 1 つ接続するか、空きディスクのあるノードに Pod をスケジュールします。複数の PVC でディスクを共有するには、Local PV Hostpath か LVM を使います。
risk:
  en: >-
    OpenEBS can select and overwrite any unclaimed disk on a node, so make sure that those disks
    hold no data that you need.
  ja: OpenEBS は、ノード上の未割り当てのディスクをどれでも選択して上書きすることがあります。それらのディスクに必要なデータがないことを確認してください。
lesson: volumes
sources:
  - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/versioned_docs/version-3.10.x/troubleshooting/localpv.md
  - https://github.com/openebs/openebs/issues/3399
  - https://github.com/openebs/dynamic-localpv-provisioner/releases
examples:
  - >-
    Warning SelectionFailed 6m25s blockdeviceclaim-operator no devices found matching the criteria
near_misses:
  - >-
    nvidia-smi: no devices found
