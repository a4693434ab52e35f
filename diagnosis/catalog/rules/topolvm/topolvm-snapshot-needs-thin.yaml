title: device class is not thin. Thick snapshots are not implemented yet
operation: snapshot
persistence: permanent
confidence: certain
patterns:
  - 'Thick snapshots are not implemented'
  - 'snapshot can be created for only thin volumes'
  - 'cannot take snapshot of non-thin volume'
summary:
  en: TopoLVM cannot take the snapshot because the volume is not thinly provisioned.
  ja: ボリュームがシンプロビジョニングではないため、TopoLVM がスナップショットを作成できません。
explanation:
  en: Snapshots and clones work only in a device class of type thin. The default type is thick.
  ja: スナップショットとクローンは、type が thin のデバイスクラスでのみ使えます。既定の type は thick です。
confirm:
  command: lvs -o lv_name,vg_name,pool_lv
  en: >-
    As root on the volume's node, check whether the volume is in a thin pool. An empty Pool column
    means that it is a thick volume.
  ja: ボリュームのノードで root として実行します。Pool 列が空であれば thick ボリュームです。
fix:
  en: >-
    Create a thin pool, a device class of type thin and a StorageClass for it, then copy the data to
    a new PVC. Until then, use file-level backups.
  ja: シンプール、type が thin のデバイスクラス、その StorageClass を作成し、新しい PVC にデータをコピーします。それまではファイル単位のバックアップを使います。
risk:
  en: >-
    Stop writes before you copy the data to a new PVC, and keep the old PVC until you have verified
    the copy. A full thin pool stops writes to all its volumes.
  ja: コピー中は書き込みを止め、確認が済むまで元の PVC を残してください。シンプールが満杯になると、全ボリュームの書き込みが止まります。
sources:
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/docs/limitations.md
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/internal/lvmd/lvservice.go
examples:
  - >-
    rpc error: code = Unimplemented desc = device class is not thin. Thick snapshots are not
    implemented yet
near_misses:
  - >-
    type: thin
