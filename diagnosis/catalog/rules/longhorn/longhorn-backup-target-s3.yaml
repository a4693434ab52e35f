title: 'error listing backups: Could not backup for s3 without credential secret'
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'backup ls --volume-only s3://'
  - 'failed to list backup volumes in s3://'
  - 'failed to list objects with param*AWS Error'
  - 'for s3 without credential secret'
  - 'failed to put object: *backupstore/'
summary:
  en: >-
    Longhorn cannot use its S3 backup target, likely because the URL or credential Secret is wrong
    or the endpoint is unreachable.
  ja: Longhorn が S3 のバックアップターゲットを使用できません。URL か認証情報の Secret が誤っているか、エンドポイントに到達できない可能性があります。
explanation:
  en: >-
    The URL takes a region after the @, not a host name. Storage other than AWS needs AWS_ENDPOINTS
    in the Secret. A timeout points to DNS, a firewall or a slow listing of the bucket.
  ja: URL の @ の後には、ホスト名ではなくリージョンを指定します。AWS 以外のストレージでは、Secret に AWS_ENDPOINTS が必要です。タイムアウトは、DNS、ファイアウォール、バケットの一覧取得の遅さを示します。
confirm:
  command: kubectl describe backuptargets.longhorn.io -n longhorn-system
  en: Check the URL, the Secret's name and the condition's message.
  ja: URL、Secret の名前、Condition のメッセージを確認します。
fix:
  en: >-
    Use a URL of the form s3://BUCKET@REGION/PATH/. In the Secret in longhorn-system, set
    AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, if needed, AWS_ENDPOINTS and AWS_CERT, without
    trailing newlines. Allow Longhorn's pods to reach the endpoint, and give the access key
    permission to list, read and write the bucket.
  ja: s3://BUCKET@REGION/PATH/ の形式を使います。longhorn-system の Secret に AWS_ACCESS_KEY_ID、AWS_SECRET_ACCESS_KEY と、必要に応じて AWS_ENDPOINTS、AWS_CERT を末尾の改行なしで設定します。Longhorn の Pod からエンドポイントへの接続と、キーによるバケットの一覧、読み書きを許可します。
risk:
  en: If you change the bucket or path, Longhorn no longer lists the earlier backups.
  ja: バケットやパスを変更すると、以前のバックアップは Longhorn に表示されなくなります。
sources:
  - https://github.com/longhorn/longhorn/issues/4533
  - https://github.com/longhorn/longhorn/issues/8435
  - https://github.com/longhorn/longhorn/issues/8954
  - https://github.com/longhorn/longhorn/issues/8210
  - https://github.com/longhorn/longhorn/issues/11988
  - https://github.com/longhorn/longhorn/issues/88
  - https://github.com/longhorn/longhorn/issues/11728
examples:
  - >-
    error listing backup volume names: timeout executing:
    /var/lib/longhorn/engine-binaries/longhornio-longhorn-engine-v1.3.1/longhorn [backup ls
    --volume-only s3://b@default/], output , stderr, , error <nil>
  - >-
    error listing backups: Could not backup for s3 without credential secret
  - >-
    Error: failed to write data during saving blocks: failed to put object:
    backupstore/volumes/1f/48/pvc-54a1/blocks/f0/e1/f0e1.blk response: {} error: AWS Error:
    AccessDenied Signature validation failed <nil>
near_misses:
  - >-
    Found 5 backups in the backup target that do not exist in the cluster
