title: 'XAmzContentSHA256Mismatch: The provided ''x-amz-content-sha256'' header does not match'
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'XAmzContentSHA256Mismatch'
  - 'Unsupported header ''x-amz-sdk-checksum-algorithm'''
  - 'trailing checksum is not supported'
  - 'x-amz-content-sha256 must be UNSIGNED-PAYLOAD'
context:
  - 'velero'
  - 'error putting object backups/'
overrides:
  - velero-storage-location-unavailable
summary:
  en: >-
    Velero cannot upload the backup, likely because the S3-compatible store does not support the AWS
    plugin's checksums.
  ja: Velero がバックアップをアップロードできません。S3 互換ストレージが AWS プラグインのチェックサムに対応していない可能性があります。
explanation:
  en: >-
    Since version 1.9.1, velero-plugin-for-aws adds a CRC32 checksum to uploads. Some S3-compatible
    stores reject it, so backups start to fail after an upgrade.
  ja: velero-plugin-for-aws は、バージョン 1.9.1 からアップロードに CRC32 チェックサムを付けます。一部の S3 互換ストレージはこれを拒否するため、アップグレード後にバックアップが失敗し始めます。
confirm:
  command: kubectl describe backupstoragelocations.velero.io -n velero
  en: >-
    Check the storage location's Config. The cause is likely if s3Url is set and checksumAlgorithm
    is either absent or set to a non-empty value.
  ja: Config に s3Url があり、checksumAlgorithm が未設定か、空以外の値になっています。
fix:
  en: >-
    With AWS plugin 1.9.2 or later, turn off checksums in the storage location, and in your Helm
    values if they define it. Then take a new backup.
  ja: AWS プラグイン 1.9.2 以降で、保存先のチェックサムを無効にします。保存先を Helm の values で定義している場合は、そちらも変更します。その後、バックアップを取り直します。
  command: kubectl patch backupstoragelocations.velero.io LOCATION_NAME -n velero --type=merge -p '{"spec":{"config":{"checksumAlgorithm":""}}}'
risk:
  en: >-
    Disabling checksums removes an extra integrity check from uploads. Do not rely on the failed
    backups.
  ja: チェックサムを無効にすると、アップロード時の追加の整合性検査がなくなります。失敗したバックアップは当てにしないでください。
sources:
  - https://github.com/velero-io/velero/issues/7543
  - https://github.com/velero-io/velero/issues/8203
  - https://github.com/velero-io/velero/issues/7534
  - https://github.com/velero-io/velero/issues/8742
  - https://github.com/velero-io/velero/issues/9804
  - https://github.com/velero-io/velero-plugin-for-aws/pull/193
  - https://github.com/suxess-it/kubriX/issues/382
examples:
  - >-
    error putting object backups/daily/velero-backup.json: operation error S3: PutObject, https
    response error StatusCode: 400, api error XAmzContentSHA256Mismatch: The provided
    'x-amz-content-sha256' header does not match what was computed.
  - >-
    error putting object backups/daily/velero-backup.json: operation error S3: PutObject, https
    response error StatusCode: 400, api error InvalidArgument: Unsupported header
    'x-amz-sdk-checksum-algorithm' received for this API call.
  - >-
    error putting object backups/daily/velero-backup.json: operation error S3: PutObject, https
    response error StatusCode: 400, api error BadRequest: trailing checksum is not supported
near_misses:
  - >-
    operation error S3: PutObject, api error XAmzContentSHA256Mismatch
