title: 'volume … is not ready for workloads: volume is faulted'
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'not ready for workloads: volume is faulted'
  - 'Failed to auto salvage volume'
  - 'All replicas are failed, auto-salvaging volume'
  - 'pvc-*detached faulted'
  - 'no healthy replica for starting'
  - 'All replicas are failed, set engine salvageRequested'
  - 'Action [attach] not available on*action=salvage'
summary:
  en: >-
    The Longhorn volume is faulted: all of its replicas have failed.
  ja: Longhorn のボリュームが faulted です。すべてのレプリカが故障しています。
explanation:
  en: >-
    Replicas fail when their nodes go down or lose the network, or when their disks fill up or are
    not mounted. Longhorn normally salvages the volume once a replica's node and disk are usable
    again. A volume that never had a working replica, or whose restore failed, has nothing to
    salvage.
  ja: レプリカは、ノードの停止やネットワークの切断、ディスクの容量不足や未マウントで故障します。通常は、レプリカのノードとディスクが使える状態に戻ると Longhorn がサルベージします。正常なレプリカが一度もなかった場合やリストアに失敗した場合は、サルベージできません。
confirm:
  command: kubectl get replicas.longhorn.io -n longhorn-system
  en: >-
    Find the nodes and disks that hold the volume's replicas, then check that they are ready and
    schedulable in the Longhorn UI.
  ja: ボリュームのレプリカがあるノードとディスクを調べ、Longhorn UI で Ready かつ Schedulable かを確認します。
fix:
  en: >-
    Bring the replicas' nodes and disks back, and free space on full disks. Longhorn then normally
    salvages the volume.
  ja: レプリカのノードとディスクを復旧し、満杯のディスクには空きを作ります。通常は、これで Longhorn がボリュームをサルベージします。
then:
  - en: >-
      If it stays faulted, first copy the replica on each node to another disk. Adjust the path if
      the Longhorn disk is elsewhere.
    ja: faulted のままなら、まず各ノードのレプリカを別のディスクにコピーします。Longhorn のディスクが別の場所にある場合は、パスを変更します。
    command: sudo cp -a --backup=numbered -t BACKUP_DIRECTORY /var/lib/longhorn/replicas/PV_NAME-*
  - en: >-
      In the Longhorn UI, choose Salvage and the replica that failed last. If none survives, restore
      a backup to a new volume.
    ja: Longhorn UI で Salvage を選び、最後に故障したレプリカを指定します。レプリカが残っていなければ、バックアップを新しいボリュームに復元します。
    risky: true
risk:
  en: >-
    Salvaging an older replica or restoring a backup loses later writes. Do not delete the PVC or
    any replica.
  ja: 古いレプリカのサルベージやバックアップの復元では、それ以降の書き込みが失われます。PVC とレプリカは削除しないでください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/types/volumes.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/volume_controller.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/data-recovery/full-disk.md
  - https://github.com/longhorn/longhorn/issues/1988
  - https://github.com/longhorn/longhorn/issues/7629
  - https://github.com/longhorn/longhorn/issues/2222
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/data-recovery/export-from-replica.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-01c3" : rpc error: code = Aborted desc = volume
    pvc-01c3 is not ready for workloads: volume is faulted
  - >-
    pvc-5ad854d5 v1 detached faulted 2147483648
  - >-
    rpc error: code = Internal desc = Action [attach] not available on [&{pvc-9fe0 volume
    map[salvage:http://longhorn-backend:9500/v1/volumes/pvc-9fe0?action=salvage]}]
near_misses:
  - >-
    volume pvc-01c3 is not ready for workloads: volume requires restoration
