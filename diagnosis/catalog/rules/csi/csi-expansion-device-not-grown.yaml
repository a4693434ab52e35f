title: current volume size is less than expected one
operation: expand
persistence: unknown
confidence: likely
patterns:
  - 'current volume size is less than expected one'
  - 'unable to perform rescan to update device capacity'
  - 'resize requested for * but after resize volume was size'
summary:
  en: The filesystem cannot be expanded, likely because the node still sees the disk's old size.
  ja: ノードがディスクの古いサイズを認識したままのため、ファイルシステムを拡張できない可能性があります。
explanation:
  en: >-
    After the storage system expands a disk, the node's kernel must detect the new size. Detection
    can be delayed, or the rescan of the device or its multipath map can fail. The expansion may
    also not have finished in the storage system.
  ja: ストレージシステムがディスクを拡張した後、ノードのカーネルが新しいサイズを検出する必要があります。この検出が遅れたり、デバイスやマルチパスの再スキャンが失敗したりすることがあります。ストレージシステム側で拡張が完了していない場合もあります。
confirm:
  command: lsblk
  en: On the pod's node, compare the device's size with the size in the storage system.
  ja: Pod のノードで、デバイスのサイズをストレージシステム上のサイズと比べます。
fix:
  en: If the device still has the old size after a few minutes, scale the workload to zero.
  ja: 数分たってもデバイスが古いサイズのままであれば、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: When the PV's VolumeAttachment is gone, scale back to the previous number of replicas.
    ja: PV の VolumeAttachment が消えたら、元のレプリカ数に戻します。
    action: start-workload
risk:
  en: Scaling to zero stops every replica.
  ja: 0 にスケールすると、すべてのレプリカが停止します。
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/pull/861
  - https://github.com/hpe-storage/csi-driver/pull/509
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/433
examples:
  - >-
    GRPC error: rpc error: code = Internal desc = Could not verify "367c" volume size: current
    volume size is less than expected one: 1073741824 < 2147483648
  - >-
    Expander.NodeExpand failed to expand the volume : rpc error: code = Internal desc = Unable to
    expand device, unable to perform rescan to update device capacity for /dev/mapper/mpatha
near_misses:
  - >-
    Require file system resize of volume on node
