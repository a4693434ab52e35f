title: volume group not found
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'volume group not found'
  - 'Volume group "*" not found'
context:
  - 'topolvm'
  - 'lvmd'
  - 'lvms-'
  - '"volume_group"'
summary:
  en: TopoLVM's lvmd cannot start because the configured volume group does not exist on the node.
  ja: 設定されたボリュームグループがノードに存在しないため、TopoLVM の lvmd を起動できません。
explanation:
  en: >-
    TopoLVM does not create volume groups. Every node that runs lvmd needs the volume group that
    each device class specifies. The group's disk may also be missing after a reboot.
  ja: TopoLVM はボリュームグループを作成しません。lvmd が動くすべてのノードに、各デバイスクラスが指すグループが必要です。再起動後にディスクが見えなくなっている場合もあります。
confirm:
  command: vgs
  en: >-
    As root on the node, list the volume groups and compare their names with volume-group in the
    lvmd configuration.
  ja: ノードで root として実行し、名前を lvmd の設定の volume-group と比べます。
fix:
  en: >-
    Correct volume-group in lvmd.deviceClasses, or create the volume group on an unused disk. Use
    nodeSelector to keep lvmd and topolvm-node off nodes that do not have the volume group.
  ja: lvmd.deviceClasses の volume-group を修正するか、未使用のディスクにグループを作成します。グループのないノードでは、nodeSelector で lvmd と topolvm-node を動かさないようにします。
risk:
  en: >-
    Creating a volume group overwrites the disk. If the node already had volumes, find the missing
    disk instead, because a new volume group is empty.
  ja: グループを作成するとディスクは上書きされます。新しいグループは空なので、ノードにボリュームがあった場合は、見えなくなったディスクを探してください。
sources:
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/cmd/lvmd/app/root.go
examples:
  - >-
    topolvm-lvmd-0 {"level":"error","msg":"volume group not
    found","volume_group":"myvg1","error":"not found"}
near_misses:
  - >-
    Volume group "ubuntu-vg" not found
