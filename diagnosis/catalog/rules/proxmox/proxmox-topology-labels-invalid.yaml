title: failed to get region for node
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'GRPC error: failed to get region for node'
  - 'failed to get region or zone for node'
  - 'desc = cannot find best region'
summary:
  en: >-
    The Proxmox CSI driver cannot locate the node, likely because its region and zone labels are
    missing or wrong.
  ja: リージョンとゾーンのラベルがないか誤っているため、Proxmox CSI ドライバーがノードの場所を特定できない可能性があります。
explanation:
  en: >-
    The driver finds the Proxmox cluster and host through the node's topology labels. Without the
    Proxmox cloud controller manager, nothing sets these labels. A StorageClass's allowedTopologies
    may also need both the region and zone keys.
  ja: ドライバーは、ノードのトポロジーラベルから Proxmox のクラスターとホストを特定します。Proxmox のクラウドコントローラーマネージャーがないと、ラベルは設定されません。StorageClass の allowedTopologies にも両方のキーが必要な場合があります。
confirm:
  command: kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone
  en: Check that every node has both a region label and a zone label.
  ja: すべてのノードに両方のラベルがあるか確認します。
fix:
  en: >-
    Set topology.kubernetes.io/region to the region in the driver's config.yaml, and
    topology.kubernetes.io/zone to the name of the Proxmox host that runs the VM. Then restart the
    node plugin.
  ja: topology.kubernetes.io/region にドライバーの config.yaml の region を、topology.kubernetes.io/zone に VM が動いている Proxmox ホストの名前を設定します。その後、ノードプラグインを再起動します。
risk:
  en: >-
    Changing a node's existing region or zone label can make the node ineligible for PVs whose node
    affinity uses the old value.
  ja: 既存のラベルを変更すると、ノードアフィニティに古い値を持つ PV をそのノードで使えなくなることがあります。
lesson: volumes
sources:
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/116
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/126
  - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/docs/install.md
  - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/pkg/csi/controller.go
examples:
  - >-
    GRPC error: failed to get region for node k8s01
  - >-
    rpc error: code = Internal desc = cannot find best region
near_misses:
  - >-
    GetCapacity: region=homelab, zone=pve-1, storageName=data
