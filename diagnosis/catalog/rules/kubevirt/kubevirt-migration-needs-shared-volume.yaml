title: 'cannot migrate VMI: PVC … is not shared'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'cannot migrate VMI: PVC*is not shared'
  - 'cannot migrate VMI with non-shared PVCs'
unless:
  - 'Message: cannot migrate VMI'
  - 'message: "cannot migrate VMI'
  - 'message: ''cannot migrate VMI'
  - '"message": "cannot migrate VMI'
  - '"message":"cannot migrate VMI'
summary:
  en: KubeVirt cannot live migrate the VM because one of its PVCs is not ReadWriteMany.
  ja: PVC の 1 つが ReadWriteMany ではないため、KubeVirt が VM をライブマイグレーションできません。
explanation:
  en: >-
    During a live migration, the source and target nodes both use the volume. The VM runs normally
    with a ReadWriteOnce PVC, but it can block a node drain if its evictionStrategy is LiveMigrate.
  ja: ライブマイグレーション中は、両方のノードがボリュームを使います。ReadWriteOnce の PVC でも VM 自体は正常に動作しますが、evictionStrategy が LiveMigrate だとノードの drain を妨げることがあります。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check whether any of the VM's PVCs shows RWO under ACCESS MODES.
  ja: VM の PVC のいずれかで、ACCESS MODES が RWO であることを確認します。
fix:
  en: >-
    To move the VM now, cordon its node, then stop and start the VM. Uncordon the node when the VM
    has moved and any maintenance is complete. To enable live migration, clone the stopped VM's disk
    to a ReadWriteMany PVC, such as Ceph RBD with volumeMode Block, and switch the VM to that PVC.
  ja: すぐに VM を移すには、ノードを cordon してから VM を停止し、起動し直します。VM の移動とメンテナンスが終わったら、ノードを uncordon します。ライブマイグレーションを使うには、volumeMode が Block の Ceph RBD など、ReadWriteMany の PVC に停止中の VM のディスクをクローンし、VM をそちらに切り替えます。
risk:
  en: >-
    Stopping the VM to move or clone it discards changes to its containerDisk, ephemeral and
    emptyDisk volumes. A VM on a local volume cannot start on another node. If you clone the disk,
    keep the old PVC until you have verified the clone.
  ja: 移動やクローンのために VM を停止すると、containerDisk、ephemeral、emptyDisk のボリュームへの変更は失われます。ローカルボリュームを使う VM は、別のノードでは起動できません。クローンを検証するまで、古い PVC を残してください。
sources:
  - https://github.com/kubevirt/kubevirt/issues/11737
  - https://github.com/cozystack/cozystack/issues/4360
  - https://github.com/kubevirt/user-guide/blob/bf1f3564e2a41eb059df5ab126724bb78cf15200/docs/compute/live_migration.md
examples:
  - >-
    cannot migrate VMI: PVC golden-pvc is not shared, live migration requires that all PVCs must be
    shared (using ReadWriteMany access mode)
near_misses:
  - >-
    Message: cannot migrate VMI with non-shared PVCs
