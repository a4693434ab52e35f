title: cannot be attached to the VM because it is not in the same zone as the VM
operation: attach
persistence: permanent
confidence: certain
fault: wrong-topology
patterns:
  - 'because it is not in the same zone as the VM'
summary:
  en: >-
    The Azure Disk could not be attached because it is not in the same availability zone as the
    node.
  ja: Azure Disk をアタッチできません。ノードと同じアベイラビリティゾーンにありません。
explanation:
  en: >-
    An LRS disk attaches only to VMs in its own zone. The scheduler did not know the zone, typically
    because a static or restored PV has no nodeAffinity, or because the cluster mixes zonal and
    non-zonal node pools.
  ja: LRS のディスクは同じゾーンの VM にしかアタッチできません。静的に作成した PV や復元した PV に nodeAffinity がない場合や、ゾーン指定の有無が異なるノードプールが混在する場合、スケジューラーはゾーンを考慮できません。
confirm:
  command: kubectl get nodes -L topology.kubernetes.io/zone
  en: Compare the zone of the pod's node with the disk zone in the message.
  ja: Pod のノードのゾーンを、メッセージにあるディスクのゾーンと比較します。
fix:
  en: >-
    Run the pod in the disk's zone, and keep a node there. ZONE is the region and the disk zone in
    the message, such as eastus-2.
  ja: Pod をディスクのゾーンで実行し、そのゾーンにノードを確保します。ZONE は、eastus-2 のように、リージョンとメッセージにあるディスクのゾーンをつなげた値です。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      nodeSelector:
        topology.disk.csi.azure.com/zone: ZONE
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/support/azure/azure-kubernetes/storage/fail-to-mount-azure-disk-volume.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
    volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
    instance aks-pool-1-vmss000000 failed with Disk
    /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c cannot be
    attached to the VM because it is not in the same zone as the VM. VM zone: '1'. Disk zone: '2'.
near_misses:
  - >-
    0/3 nodes are available: 3 node(s) had volume node affinity conflict.
