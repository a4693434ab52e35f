title: No online replicas are available for Volume
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'No online replicas are available for Volume'
  - 'NoOnlineReplicas'
  - 'Cannot publish a volume that is neither healthy nor degraded'
summary:
  en: Mayastor cannot attach the volume because none of its healthy replicas is online.
  ja: 正常なレプリカが 1 つもオンラインでないため、Mayastor がボリュームをアタッチできません。
explanation:
  en: >-
    A replica is available only while its node's io-engine pod runs and its pool is imported. After
    a reboot, huge pages may be missing, or the pool's disk may have a different device name.
  ja: レプリカは、そのノードの io-engine の Pod が動作し、プールがインポートされている間だけ利用できます。再起動後は、huge page が不足していたり、プールのディスクのデバイス名が変わっていたりすることがあります。
confirm:
  command: kubectl get diskpools -A
  en: Look for pools that are not Online, and read the io-engine log on their nodes.
  ja: Online でないプールを探し、そのノードの io-engine のログを確認します。
fix:
  en: >-
    Bring back the nodes, io-engine pods and disks that hold the replicas. From now on, refer to
    pool disks by their /dev/disk/by-id paths. If io-engine lacks huge pages, set vm.nr_hugepages to
    at least 1024 and restart the kubelet.
  ja: レプリカのあるノード、io-engine の Pod、ディスクを復旧します。今後はプールのディスクを /dev/disk/by-id のパスで指定します。io-engine の huge page が足りなければ、vm.nr_hugepages を 1024 以上にして kubelet を再起動します。
risk:
  en: Do not delete or recreate an offline pool. It may hold the only current copy of the data.
  ja: オフラインのプールを削除または再作成しないでください。最新のデータがそこにしかない場合があります。
lesson: volumes
sources:
  - https://github.com/openebs/mayastor/issues/1684
  - https://github.com/openebs/mayastor-control-plane/blob/c02e0cb7798e1f16f632c1cebfeacb19d299554d/control-plane/agents/src/common/errors.rs
  - https://github.com/openebs/mayastor/issues/776
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = No online
    replicas are available for Volume '1f0c'
  - >-
    failed to attach: rpc error: code = Internal desc = Cannot publish a volume that is neither
    healthy nor degraded
near_misses:
  - >-
    Deployment does not have minimum availability: 0 replicas are available
