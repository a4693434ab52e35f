title: 'failed to get GCS bucket "…": storage: bucket doesn''t exist'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'failed to get GCS bucket*bucket doesn''t exist'
  - 'gcsfuse failed with error*bucket doesn''t exist'
  - 'sidecar container failed with error*bucket doesn''t exist'
summary:
  en: The Cloud Storage FUSE mount failed because the bucket does not exist.
  ja: バケットが存在しないため、Cloud Storage FUSE のマウントに失敗しました。
explanation:
  en: >-
    The bucket name comes from the PV's volumeHandle, or from bucketName in an inline volume. It
    must be the bare name, without gs:// or a path.
  ja: バケット名には、PV の volumeHandle またはインラインボリュームの bucketName が使われます。gs:// やパスを付けず、名前だけを指定する必要があります。
confirm:
  command: gcloud storage buckets describe gs://BUCKET_NAME
  en: >-
    Check whether the bucket exists. A 404 error means that it does not. Use the name in the message
    (BUCKET_NAME).
  ja: メッセージにある名前を指定します。404 エラーならバケットは存在しません。
fix:
  en: >-
    Create the bucket, or correct the name. volumeHandle is immutable, so a correction needs a new
    PV and PVC. To mount a folder, use the only-dir mount option.
  ja: バケットを作成するか、名前を修正します。volumeHandle は変更できないため、修正には新しい PV と PVC が必要です。フォルダーをマウントするには only-dir マウントオプションを使います。
values:
  BUCKET_NAME: 'failed to get GCS bucket "*"'
risk:
  en: >-
    Before deleting a PV or its PVC, set the PV's reclaim policy to Retain. A newly created bucket
    is empty, so check the name before you create one.
  ja: 古い PV や PVC を削除する前に、回収ポリシーを Retain にしてください。新しいバケットは空のため、先に名前を確認してください。
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/pkg/csi_driver/utils.go
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = NotFound desc = failed to get GCS
    bucket "demo": storage: bucket doesn't exist
near_misses:
  - >-
    failed to upload report: storage: bucket doesn't exist
