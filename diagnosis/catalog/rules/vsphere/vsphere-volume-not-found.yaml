title: Failed to retrieve datastore for vol
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'Failed to retrieve datastore for vol'
  - 'failed to attach*The object or item referred to could not be found'
  - 'attach*Invalid configuration for device ''0'''
  - 'attach*File *.vmdk was not found'
  - 'failed to attach disk*retrieveVStorageObject'
summary:
  en: >-
    vCenter cannot find the volume's disk, likely because it was moved to another datastore or
    deleted outside Kubernetes.
  ja: vCenter がボリュームのディスクを見つけられません。Kubernetes の外部で別のデータストアに移動されたか、削除された可能性があります。
explanation:
  en: >-
    Storage DRS or a storage migration of a node VM can move and rename attached disks, so that
    vCenter's volume records no longer match. The data often still exists in that VM's folder. A
    static PV's volumePath may also be wrong.
  ja: Storage DRS やノードの VM のストレージ移行でアタッチ中のディスクが移動、改名されると、vCenter のボリュームの記録と合わなくなることがあります。多くの場合、データはその VM のフォルダーに残っています。静的 PV の volumePath の誤りも考えられます。
confirm:
  command: govc disk.ls -ds DATASTORE VOLUME_ID
  en: >-
    Check which datastore has the disk. Use the disk ID in the message (VOLUME_ID). For
    DATASTORE, try the original datastore first, then each datastore that the node VMs were moved
    to.
  ja: メッセージのボリューム ID を指定します。元のデータストアと、ノードの VM の移動先のデータストアで試します。
fix:
  en: >-
    Locate the volume's disk (VMDK file). If a static PV has the wrong volumePath or volumeHandle,
    create a new PV with the correct value. If the disk was moved, ask VMware support to repair the
    volume's record, and turn off Storage DRS for the node VMs. If the disk is gone, restore a
    backup to a new PVC.
  ja: ボリュームのディスク(VMDK ファイル)の場所を確認します。静的な PV の volumePath や volumeHandle が誤っている場合は、正しい値で PV を新しく作成します。ディスクが移動されていた場合は、VMware のサポートにボリュームの記録の修復を依頼し、ノードの VM の Storage DRS を無効にします。ディスクが失われている場合は、バックアップを新しい PVC に復元します。
risk:
  en: >-
    Keep the PV, PVC and old node VMs until the data is recovered. Deleting them can delete the
    disk.
  ja: データを復旧するまで、PV、PVC、以前のノードの VM を残してください。削除するとディスクも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2522
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/565
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1274
  - https://github.com/vmware-archive/vsphere-storage-for-kubernetes/issues/64
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/846
examples:
  - >-
    rpc error: code = Internal desc = failed to attach disk: "c9a72420" with node: "423ac99c" err
    ServerFaultCode: CNS: Failed to retrieve datastore for vol c9a72420.
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : Invalid configuration for device '0'.
near_misses:
  - >-
    govc: The object or item referred to could not be found.
