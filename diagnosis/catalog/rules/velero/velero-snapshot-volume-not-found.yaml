title: 'error getting volume info: … InvalidVolume.NotFound'
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'error getting volume info*InvalidVolume.NotFound'
overrides:
  - ebs-volume-not-found
summary:
  en: >-
    Velero cannot find the EBS volume, likely because it was deleted and its PV is left over, or the
    snapshot location has the wrong region.
  ja: Velero が EBS ボリュームを見つけられません。ボリュームが削除されて PV だけが残っているか、スナップショットの保存先のリージョンが誤っている可能性があります。
explanation:
  en: >-
    If only some volumes fail, their PVs refer to volumes that no longer exist. If all fail, the
    VolumeSnapshotLocation names the wrong region, or Velero's credentials belong to another
    account.
  ja: 一部のボリュームだけが失敗する場合は、PV が存在しないボリュームを参照しています。すべて失敗する場合は、VolumeSnapshotLocation のリージョンが誤っているか、Velero の認証情報が別のアカウントのものです。
confirm:
  command: aws ec2 describe-volumes --volume-ids VOLUME_ID
  en: >-
    Check whether the volume exists in the cluster's account and region. If it does, check the
    VolumeSnapshotLocation. Use the vol- ID in the message (VOLUME_ID).
  ja: クラスターと同じアカウントとリージョンで、メッセージの vol- で始まる ID を指定します。ボリュームが存在すれば、VolumeSnapshotLocation を確認します。
fix:
  en: >-
    If the volume is gone, exclude the leftover PV and PVC with the label
    velero.io/exclude-from-backup=true. Otherwise, set spec.config.region to the volume's region,
    and use credentials for the account that owns it.
  ja: ボリュームが存在しなければ、残った PV と PVC にラベル velero.io/exclude-from-backup=true を付けて除外します。存在する場合は、spec.config.region をボリュームのリージョンにし、所有するアカウントの認証情報を使います。
risk:
  en: >-
    Affected backups have no snapshot of this volume. Keep older backups until a new one completes.
    Excluding a volume means that it is never backed up, so first rule out a wrong region or
    account.
  ja: 該当するバックアップには、このボリュームのスナップショットがありません。新しいバックアップが完了するまで、古いものを残してください。除外したボリュームはバックアップされなくなるため、先にリージョンやアカウントの誤りでないことを確認してください。
sources:
  - https://github.com/velero-io/velero/issues/1279
  - https://github.com/velero-io/velero/issues/2939
  - https://github.com/velero-io/velero/issues/3122
  - https://github.com/ministryofjustice/cloud-platform/issues/7281
examples:
  - >-
    level=error msg="Error backing up item" backup=velero/daily error="error getting volume info:
    rpc error: code = Unknown desc = InvalidVolume.NotFound: The volume 'vol-0abc' does not exist."
near_misses:
  - >-
    Could not attach volume "vol-0abc" to node "i-0def": InvalidVolume.NotFound
