title: no enough space left on VG
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'no enough space left on VG'
  - 'not enough space left on VG'
  - 'can not find enough volume space'
  - 'desc = not enough space'
  - 'out of VG free space'
  - 'did not have enough free storage'
context:
  - 'topolvm'
  - 'lvmd'
  - 'lvms-'
  - 'space left on VG'
  - 'can not find enough volume space'
  - 'out of VG free space'
summary:
  en: >-
    TopoLVM cannot provision or expand the volume, likely because the node's volume group or thin
    pool has too little free space.
  ja: TopoLVM がボリュームを配置または拡張できません。ノードのボリュームグループやシンプールの空きが足りない可能性があります。
explanation:
  en: >-
    TopoLVM allocates each volume from a volume group on one node. It subtracts spare-gb, 10 GiB by
    default, from the free space that it reports, so a small volume group appears full. No capacity
    is reported if topolvm-node is down or the device class is unknown.
  ja: TopoLVM は 1 つのノードのボリュームグループから各ボリュームを割り当てます。報告する空き容量からは spare-gb(既定で 10 GiB)が差し引かれるため、小さなボリュームグループは空きがないように見えます。topolvm-node が停止している場合やデバイスクラスが不明な場合は、容量が報告されません。
confirm:
  command: >-
    kubectl describe nodes | grep -e ^Name: -e capacity.topolvm
  en: >-
    Compare the requested size with the node annotations. Each annotation shows the free bytes of
    one device class.
  ja: 各アノテーションはデバイスクラスごとの空きバイト数です。要求サイズと比べます。
fix:
  en: >-
    Add a disk to the volume group with vgextend, or extend the thin pool. If the space is only
    reserved, lower spare-gb in lvmd's configuration. If a node reports no capacity, make sure that
    topolvm-node is running there and that the StorageClass's topolvm.io/device-class matches a
    class in lvmd.
  ja: vgextend でボリュームグループにディスクを追加するか、シンプールを拡張します。予約されているだけの場合は、lvmd の設定で spare-gb を下げます。ノードが容量を報告していなければ、そのノードで topolvm-node を稼働させ、StorageClass の topolvm.io/device-class を lvmd の設定に合わせます。
risk:
  en: >-
    Adding a disk to a volume group overwrites the disk's contents. Check that the disk is unused
    first.
  ja: ディスクを追加すると、その内容は上書きされます。未使用のディスクであることを先に確認してください。
lesson: volumes
sources:
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/internal/driver/controller.go
  - https://github.com/topolvm/topolvm/issues/655
  - https://github.com/topolvm/topolvm/issues/994
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/internal/scheduler/predicate.go
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/docs/lvmd.md
examples:
  - >-
    failed to provision volume with StorageClass "topolvm-provisioner": rpc error: code =
    ResourceExhausted desc = no enough space left on VG: free=1073741824, requested=5368709120
  - >-
    resize volume "pvc-1f0c" by resizer "topolvm.io" failed: rpc error: code = Internal desc = not
    enough space
  - >-
    0/3 nodes are available: 3 out of VG free space.
near_misses:
  - >-
    write /data/db: no space left on device
  - >-
    resize volume "pvc-1f0c" by resizer "csi.example.com" failed: rpc error: code = Internal desc =
    not enough space
  - >-
    0/3 nodes are available: 3 Insufficient memory.
