title: requires that Uniform Bucket Level Access be enabled
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'requires that Uniform Bucket Level Access be enabled'
context:
  - 'gcsfuse'
  - 'gcs.PreconditionError'
summary:
  en: >-
    Cloud Storage FUSE cannot write because the bucket does not have uniform bucket-level access
    enabled.
  ja: バケットで均一なバケットレベルのアクセスが有効になっていないため、Cloud Storage FUSE が書き込めません。
explanation:
  en: Workload Identity Federation tokens do not work with buckets that use object ACLs.
  ja: Workload Identity Federation のトークンは、オブジェクトの ACL を使うバケットでは使えません。
confirm:
  command: gcloud storage buckets describe gs://BUCKET_NAME
  en: >-
    Check whether uniform bucket-level access is enabled. Replace BUCKET_NAME with the volume's
    bucket.
  ja: ボリュームのバケットを指定し、均一なバケットレベルのアクセスが有効か確認します。
fix:
  en: Enable uniform bucket-level access on the bucket.
  ja: バケットで均一なバケットレベルのアクセスを有効にします。
risk:
  en: >-
    Enabling uniform bucket-level access locks out anyone who has access only through ACLs. Grant
    equivalent IAM roles first.
  ja: 均一なバケットレベルのアクセスを有効にすると、ACL だけで許可されている利用者はアクセスできなくなります。先に同等の IAM ロールを付与してください。
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a02d23b051fe89eeaa72a8235a2d3869c/docs/troubleshooting.md
examples:
  - >-
    gcs.PreconditionError: googleapi: Error 412: The type of authentication token used for this
    request requires that Uniform Bucket Level Access be enabled., conditionNotMet
near_misses:
  - >-
    googleapi: Error 412: Precondition Failed
