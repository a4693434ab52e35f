title: initial ListObjectsV2 failed for bucket…Wrong region
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'initial ListObjectsV2 failed*Wrong region'
  - 'initial ListObjectsV2 failed*bucket does not exist'
summary:
  en: Mountpoint for S3 cannot find the bucket because the PV has the wrong bucket name or region.
  ja: PV のバケット名かリージョンが誤っているため、Mountpoint for S3 がバケットを見つけられません。
explanation:
  en: >-
    The driver does not create buckets. bucketName takes the plain name, without s3:// or a path. S3
    on Outposts needs the full ARN. Put any path in the prefix mount option.
  ja: ドライバーはバケットを作成しません。bucketName には s3:// やパスを含まない名前を指定します。S3 on Outposts では完全な ARN が必要です。パスはマウントオプション prefix に指定します。
confirm:
  command: aws s3api head-bucket --bucket BUCKET_NAME
  en: >-
    Check that the bucket exists, and compare BucketRegion with the PV's region mount option.
    Use the bucket in the message (BUCKET_NAME).
  ja: メッセージのバケットを指定します。存在することを確認し、BucketRegion を PV の region オプションと比較します。
fix:
  en: >-
    Add the bucket's region to the PV's mount options. If bucketName is wrong, replace the PV and
    PVC, because it cannot be changed.
  ja: PV のマウントオプションにバケットのリージョンを追加します。bucketName が誤っている場合は、変更できないため、PV と PVC を置き換えます。
  by_hand: [recreate-pv]
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - region BUCKET_REGION
values:
  BUCKET_NAME: 'failed for bucket * in region'
  BUCKET_REGION: 'Wrong region (expecting *)'
risk:
  en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
  ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/375
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/TROUBLESHOOTING.md
examples:
  - >-
    MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not mount
    "my-bucket": Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2 failed for
    bucket my-bucket in region us-east-1 1: Client error 2: Wrong region (expecting us-west-2)
near_misses:
  - >-
    NoSuchBucket: The specified bucket does not exist
