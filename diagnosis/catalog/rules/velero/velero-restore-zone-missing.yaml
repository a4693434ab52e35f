title: The request must contain the parameter zone
operation: restore
persistence: permanent
confidence: likely
patterns:
  - 'The request must contain the parameter zone'
context:
  - 'PVAction'
  - 'velero'
summary:
  en: >-
    Velero cannot restore the EBS snapshot, likely because the PV had no zone label when it was
    backed up.
  ja: Velero が EBS スナップショットを復元できません。バックアップの時点で PV にゾーンのラベルがなかった可能性があります。
explanation:
  en: >-
    Velero records each PV's zone at backup time and needs it to create the new volume. Manually
    created PVs often lack the zone label. PVs from the EBS CSI driver also lack it, which affects
    old Velero versions.
  ja: Velero はバックアップ時に各 PV のゾーンを記録し、新しいボリュームの作成に使います。手で作成した PV にはこのラベルがないことがよくあります。EBS CSI ドライバーが作成した PV にもなく、古い Velero で問題になります。
confirm:
  command: kubectl get pv -L topology.kubernetes.io/zone
  en: In the source cluster, check the PV's zone label. An empty ZONE column confirms the cause.
  ja: バックアップ元のクラスターで実行します。該当する PV の ZONE 列が空になっています。
fix:
  en: >-
    Label the source PV with topology.kubernetes.io/zone set to the volume's zone, and take a new
    backup. To use the existing backup, create an EBS volume from its snapshot yourself, and then a
    PV for that volume.
  ja: 元の PV に topology.kubernetes.io/zone ラベルでボリュームのゾーンを設定し、バックアップを取り直します。既存のバックアップを使うには、そのスナップショットから EBS ボリュームを自分で作成し、その PV を作成します。
risk:
  en: >-
    Deleting the old backup, or letting it expire, also deletes its snapshots. Recover the data
    first.
  ja: 古いバックアップを削除するか期限が切れると、スナップショットも削除されます。先にデータを復旧してください。
sources:
  - https://github.com/velero-io/velero/issues/4332
  - https://github.com/velero-io/velero/issues/3242
  - https://github.com/velero-io/velero/issues/3948
  - https://github.com/velero-io/velero/issues/7826
examples:
  - >-
    error executing PVAction for persistentvolumes/pvc-1f0c: rpc error: code = Unknown desc =
    MissingParameter: The request must contain the parameter zone
near_misses:
  - >-
    label "topology.kubernetes.io/zone" is not present on PersistentVolume, checking deprecated
    label...
