operation: snapshot
persistence: permanent
confidence: certain
patterns:
  - 'error getting volume info*UnauthorizedOperation'
  - 'error getting volume info*Error 403: Required ''compute.'
  - 'error taking snapshot of volume*UnauthorizedOperation'
  - 'error taking snapshot of volume*Error 403: Required ''compute.'
  - 'error executing PVAction*UnauthorizedOperation'
  - 'error executing PVAction*Error 403: Required ''compute.'
overrides:
  - gce-pd-permission-denied
  - ebs-iam-permission-denied
  - ebs-iam-explicit-deny
summary:
  en: >-
    Velero cannot snapshot or restore the volume because its cloud identity lacks an IAM permission
    for disks or snapshots.
  ja: クラウドの ID にディスクやスナップショットの IAM 権限がないため、Velero がボリュームのスナップショットや復元を実行できません。
explanation:
  en: >-
    Access to the backup bucket is not enough. Velero may also be using an unintended identity, such
    as the node's role, or the disk may be in another project. On AWS, a service control policy can
    deny the call.
  ja: バックアップ用バケットへのアクセス権だけでは足りません。ノードのロールなど意図しない ID を使っている場合や、ディスクが別のプロジェクトにある場合もあります。AWS ではサービスコントロールポリシーで拒否されることもあります。
confirm:
  command: kubectl describe deployment velero -n velero
  en: >-
    Check which service account and credentials Secret Velero uses, then review that identity's
    permissions.
  ja: Velero が使う ServiceAccount と認証情報の Secret を調べ、その ID の権限を確認します。
fix:
  en: >-
    Grant that identity the policy in the Velero plugin's README, including ec2:DescribeVolumes,
    CreateSnapshot, CreateVolume and CreateTags on AWS, or the compute.disks and compute.snapshots
    permissions in the disk's project on Google Cloud. Then try again.
  ja: Velero プラグインの README にあるポリシーをその ID に付与する。AWS では ec2:DescribeVolumes、CreateSnapshot、CreateVolume、CreateTags など、Google Cloud ではディスクのプロジェクトでの compute.disks と compute.snapshots の権限が必要です。その後、再実行します。
risk:
  en: >-
    A backup whose snapshot failed has no data for this volume. Keep older backups until a new one
    completes.
  ja: スナップショットに失敗したバックアップには、このボリュームのデータがありません。新しいバックアップが完了するまで、古いものを残してください。
sources:
  - https://github.com/velero-io/velero/issues/7124
  - https://github.com/velero-io/velero/issues/2891
  - https://github.com/velero-io/velero/issues/5670
  - https://github.com/velero-io/velero/issues/2998
  - https://github.com/velero-io/velero-plugin-for-gcp/issues/26
examples:
  - >-
    error getting volume info: rpc error: code = Unknown desc = UnauthorizedOperation: You are not
    authorized to perform this operation.
  - >-
    error getting volume info: rpc error: code = Unknown desc = googleapi: Error 403: Required
    'compute.disks.get' permission for 'projects/demo/zones/asia-south1-b/disks/pvc-1f0c', forbidden
near_misses:
  - >-
    could not create volume in EC2: UnauthorizedOperation
