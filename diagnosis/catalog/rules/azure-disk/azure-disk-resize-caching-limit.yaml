title: Only Disk CachingType 'None' is supported for disk with size greater than
operation: expand
persistence: permanent
confidence: certain
patterns:
  - 'Only Disk CachingType ''None'' is supported for disk with size greater than'
  - 'Disks cannot be resized beyond 4095 GiB when attached'
summary:
  en: >-
    The Azure Disk could not be expanded or attached because disks larger than 4095 GiB do not
    support host caching.
  ja: Azure Disk を拡張またはアタッチできません。4095 GiB を超えるディスクはホストキャッシュに対応していません。
explanation:
  en: >-
    The driver uses ReadOnly caching by default, and Azure refuses to expand an attached disk past
    4095 GiB. Current drivers turn caching off when they attach a larger disk, but old ones do not.
  ja: ドライバーは既定で ReadOnly キャッシュを使い、Azure はアタッチ中のディスクを 4095 GiB より大きく拡張できません。現在のドライバーはそれより大きいディスクのアタッチ時にキャッシュを無効にしますが、古いドライバーは無効にしません。
confirm:
  command: kubectl describe pv PV_NAME
  en: Check whether the PV's cachingMode is missing or is set to a value other than None.
  ja: cachingMode がないか、None 以外になっています。
fix:
  en: >-
    Stop the workload so that the disk is detached and can be resized, then start the workload
    again. If the disk fails to attach, upgrade the driver or recreate the PV with cachingMode: None
    in volumeAttributes.
  ja: >-
    ワークロードを停止し、ディスクがデタッチされた状態で拡張させてから、ワークロードを再開します。アタッチに失敗する場合は、ドライバーをアップグレードするか、volumeAttributes に cachingMode: None を指定して PV を再作成します。
  by_hand: [stop-workload, recreate-pv, start-workload]
risk:
  en: >-
    Stopping the workload to resize the disk causes downtime. Set persistentVolumeReclaimPolicy to
    Retain before you stop the workload or recreate the PV or PVC, or the disk can be deleted.
  ja: リサイズのためにワークロードを停止すると、ダウンタイムが発生します。停止や PV、PVC の再作成の前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとディスクが削除されることがあります。
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/3072
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/docs/driver-parameters.md
  - https://github.com/MicrosoftDocs/azure-docs/issues/89430
  - https://github.com/kubernetes/kubernetes/issues/95465
examples:
  - >-
    failed to resize
    disk(/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c) with
    error(Only Disk CachingType 'None' is supported for disk with size greater than 4095 GB.)
near_misses:
  - >-
    External resizer is resizing volume pvc-1f0c
