title: no vg available to serve volume request
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'no vg available to serve volume request'
  - 'Volume group "*" not found'
  - 'Volume group "*" has insufficient free space'
context:
  - 'openebs'
  - 'no vg available'
  - 'lvm: could not create volume'
summary:
  en: >-
    OpenEBS LVM cannot create the volume, likely because the node has no matching volume group with
    enough free space.
  ja: OpenEBS LVM がボリュームを作成できません。名前が一致し、十分な空きのあるボリュームグループがノードにない可能性があります。
explanation:
  en: >-
    The driver does not create volume groups. The StorageClass's volgroup or vgpattern must match a
    group on the selected node, and a thick volume needs its full size free.
  ja: ドライバーはボリュームグループを作成しません。StorageClass の volgroup または vgpattern は選択されたノードのグループと一致する必要があり、thick ボリュームには全容量分の空きが必要です。
confirm:
  command: kubectl get lvmnodes -A -o yaml
  en: Compare each node's volume group names and free space with the StorageClass and the PVC.
  ja: 各ノードのボリュームグループの名前と空き容量を、StorageClass および PVC と比べます。
fix:
  en: >-
    Create or extend the volume group, or use a StorageClass with the right volgroup. If only some
    nodes have the group, list them in allowedTopologies.
  ja: ボリュームグループを作成または拡張するか、正しい volgroup の StorageClass を使います。一部のノードにしかグループがない場合は、それらを allowedTopologies に指定します。
risk:
  en: >-
    Adding a disk to a volume group overwrites the disk's contents. First check that the disk is
    unused.
  ja: ディスクを追加すると、その内容は上書きされます。未使用のディスクであることを先に確認してください。
lesson: volumes
sources:
  - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/pkg/mgmt/volume/volume.go
  - https://github.com/openebs/lvm-localpv/issues/356
  - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/pkg/lvm/lvm_util.go
examples:
  - >-
    failed to provision volume with StorageClass "openebs-lvmpv": rpc error: code =
    ResourceExhausted desc = no vg available to serve volume request having regex="^lvmvg$" &
    capacity="4294967296"
near_misses:
  - >-
    Volume group "ubuntu-vg" not found
