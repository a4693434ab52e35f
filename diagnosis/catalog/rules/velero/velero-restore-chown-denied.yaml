title: 'lchown /host_pods/…: operation not permitted'
operation: restore
persistence: permanent
confidence: likely
patterns:
  - 'lchown /host_pods/*operation not permitted'
overrides:
  - efs-access-point-chown-denied
summary:
  en: >-
    Velero cannot restore file ownership, likely because the NFS export squashes root or an EFS
    access point enforces its own user.
  ja: Velero がファイルの所有者を復元できません。NFS のエクスポートが root を squash しているか、EFS のアクセスポイントがユーザーを固定している可能性があります。
explanation:
  en: >-
    restic runs as root and sets the original owner on each file. The server refuses, so the restore
    fails even if the contents were written. Velero 1.17 stopped making restic backups, and 1.19
    cannot restore them, so move to Kopia.
  ja: restic は root で動作し、各ファイルに元の所有者を設定します。サーバーがこれを拒否するため、内容を書き込めていても復元は失敗します。Velero 1.17 以降は restic でバックアップできず、1.19 以降は復元もできないため、Kopia に移行してください。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check whether the target PV is an NFS export or an EFS access point (an ID that starts with
    fsap-).
  ja: 復元先が NFS のエクスポートや EFS のアクセスポイント (fsap-) かどうかを確認します。
fix:
  en: >-
    Restore to an export with no_root_squash, or to an EFS volume without an enforced user.
    Alternatively, run the node-agent (restic) DaemonSet as a non-root user, so that restic ignores
    ownership.
  ja: no_root_squash のエクスポート、またはユーザーを固定しない EFS ボリュームに復元します。node-agent (restic) の DaemonSet を root 以外で実行し、restic に所有者を無視させる方法もあります。
risk:
  en: >-
    Setting no_root_squash gives root on every client full access to the export. Running the
    node-agent as a non-root user does not preserve file ownership, and can prevent it from backing
    up other volumes.
  ja: no_root_squash では、すべてのクライアントの root が全権限を持ちます。root 以外のエージェントは所有者を保持せず、他のボリュームをバックアップできないことがあります。
sources:
  - https://github.com/velero-io/velero/issues/3729
  - https://github.com/velero-io/velero/issues/5963
  - https://github.com/velero-io/velero/issues/5403
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
examples:
  - >-
    stderr=ignoring error for /a.txt: Lchown: lchown
    /host_pods/1f0c/volumes/kubernetes.io~csi/pvc-1f0c/mount/a.txt: operation not permitted
near_misses:
  - >-
    lchown /usr/bin/app: operation not permitted
