title: 'AccessPointLimitExceeded: You have reached the maximum number of access points'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'AccessPointLimitExceeded'
  - 'reached the maximum number of access points'
  - 'Failed to locate a free GID'
summary:
  en: >-
    The EFS volume cannot be provisioned because the file system has no access points left or the
    StorageClass has no GIDs left.
  ja: ファイルシステムのアクセスポイントか StorageClass の GID を使い切ったため、EFS ボリュームをプロビジョニングできません。
explanation:
  en: >-
    Each PV uses one access point and, unless uid and gid are fixed, one GID. Retained PVs still
    count. Older drivers are limited to 120 or 1,000 GIDs even if the EFS quota is higher.
  ja: 各 PV はアクセスポイントを 1 つ使い、uid と gid を固定していなければ GID も 1 つ使います。Retain の PV はそれらを保持し続けます。古いドライバーは、EFS のクォータに余裕があっても GID が 120 個または 1,000 個で上限になります。
confirm:
  command: aws efs describe-access-points --file-system-id FILE_SYSTEM_ID
  en: >-
    Compare the number of access points with the quota and the GID range. Use the StorageClass's
    fileSystemId (FILE_SYSTEM_ID).
  ja: StorageClass の fileSystemId を指定し、件数をクォータおよび GID の範囲と比較します。
fix:
  en: >-
    If no GIDs are left, upgrade the driver and create a StorageClass with a wider range between
    gidRangeStart and gidRangeEnd. If no access points are left, request a higher quota or add a
    StorageClass for another file system.
  ja: GID が不足している場合は、ドライバーを更新し、gidRangeStart から gidRangeEnd の範囲を広げた StorageClass を作成します。アクセスポイントが不足している場合は、クォータの引き上げを申請するか、別のファイルシステム用の StorageClass を追加します。
risk:
  en: >-
    Do not delete access points that a PV still uses. Drain each node before upgrading the driver,
    or its mounts can hang.
  ja: PV が使っているアクセスポイントは削除しないでください。マウントがハングすることがあるため、ドライバーのアップグレード前に各ノードをドレインしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/517
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1780
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/gid_allocator.go
examples:
  - >-
    failed to provision volume with StorageClass "efs-sc": rpc error: code = Internal desc = Failed
    to create access point: AccessPointLimitExceeded: You have reached the maximum number of access
    points (120) for your file system fs-0abc.
near_misses:
  - >-
    Failed to create access point: AccessPointAlreadyExists
