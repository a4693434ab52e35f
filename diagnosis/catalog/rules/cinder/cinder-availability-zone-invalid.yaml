title: Availability zone '…' is invalid
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Availability zone ''*'' is invalid'
  - 'and volume*are not in the same availability_zone'
context:
  - 'cinder'
  - 'volume'
summary:
  en: >-
    The Cinder volume's availability zone does not exist in Cinder, or differs from the zone of the
    node.
  ja: ボリュームのアベイラビリティゾーンが Cinder に存在しないか、ノードのゾーンと異なります。
explanation:
  en: >-
    The driver requests the node's Nova zone unless the StorageClass sets availability. Many clouds
    name their Nova and Cinder zones differently. If Nova's cross_az_attach is false, a volume
    attaches only within its zone.
  ja: StorageClass に availability がなければ、ドライバーはノードの Nova のゾーンを要求します。多くのクラウドでは、Nova と Cinder のゾーン名が異なります。Nova の cross_az_attach が false の場合、ボリュームは同じゾーン内でしかアタッチできません。
confirm:
  command: openstack availability zone list --volume
  en: Compare Cinder's availability zones with the zones in the message.
  ja: 一覧をメッセージのゾーンと比べます。
fix:
  en: >-
    For a failed attach, run the pod in the volume's zone. Otherwise, recreate the Pending PVC with
    a StorageClass whose availability parameter is a Cinder zone. If that zone differs from the
    nodes' zone and the cloud allows cross-zone attachment, also set ignore-volume-az=true under
    [BlockStorage] in cloud.conf and restart the controller plugin.
  ja: アタッチの失敗では、ボリュームのゾーンで Pod を実行します。それ以外では、availability パラメーターに一覧のゾーンを指定した StorageClass で Pending の PVC を作り直します。ノードのゾーンと異なり、クラウドがゾーンをまたぐアタッチを許可している場合は、cloud.conf の [BlockStorage] に ignore-volume-az=true も設定してコントローラープラグインを再起動します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 作り直すのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/docs/cinder-csi-plugin/troubleshooting.md
  - https://github.com/kubernetes/cloud-provider-openstack/issues/72
  - https://github.com/Ubuntu-Solutions-Engineering/openstack-installer/issues/829
  - https://github.com/openstack/nova/blob/00a03040/nova/volume/cinder.py
  - https://github.com/openstack/nova/blob/00a03040/nova/conf/cinder.py
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
    CreateVolume failed with error Invalid input received: Availability zone 'az-1' is invalid.
  - >-
    Invalid volume: Instance 12 and volume 34 are not in the same availability_zone.
near_misses:
  - >-
    cinder.volume.api Availability Zones retrieved successfully.
