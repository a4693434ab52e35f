title: Could not mount juicefs
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'Could not mount juicefs'
  - 'juicefs[*<FATAL>: Storage *is not configured correctly'
  - 'mount point is not ready in 60s, mountpod'
  - 'mount pod is not running in 60s'
summary:
  en: >-
    JuiceFS did not mount, likely because its Secret is wrong, its metadata engine or bucket is
    unreachable, or the mount pod cannot start.
  ja: JuiceFS をマウントできません。Secret の誤り、メタデータエンジンやバケットへの到達不能、マウント Pod の起動失敗のいずれかの可能性があります。
explanation:
  en: >-
    The client runs in a separate mount pod, which requests 1 CPU and 1 GiB by default. Without
    metaurl in the Secret, the driver assumes the Enterprise edition and looks for a .conf file. A
    CreateBucket error usually follows a failed test write.
  ja: クライアントは別のマウント Pod で動作し、デフォルトで 1 CPU と 1 GiB を要求します。Secret に metaurl がないと、ドライバーは Enterprise 版とみなして .conf ファイルを探します。CreateBucket のエラーは、通常、テストの書き込みに失敗した後に出ます。
confirm:
  command: kubectl get pods -A -l app.kubernetes.io/name=juicefs-mount -o wide
  en: >-
    Find the mount pod on the affected node, and read its events and log. If there is no mount pod,
    read the juicefs-plugin log.
  ja: 該当するノードのマウント Pod のイベントとログを確認します。Pod がなければ juicefs-plugin のログを確認します。
fix:
  en: >-
    Correct name, metaurl, storage, bucket and the access keys in the Secret. Allow the nodes to
    reach the metadata engine and to read and write the bucket. Check mountOptions. If the mount pod
    is Pending, lower its resource requests or free capacity on the node.
  ja: Secret の name、metaurl、storage、bucket、アクセスキーを修正します。ノードからメタデータエンジンへの接続と、バケットの読み書きを許可します。mountOptions も確認します。マウント Pod が Pending なら、リソース要求を下げるかノードの空きを増やします。
risk:
  en: >-
    When you edit the Secret of an existing filesystem, keep the original database and bucket. The
    driver applies the Secret to the filesystem's settings, so specifying another bucket makes the
    files unreadable.
  ja: 既存のファイルシステムでは、元のデータベースとバケットを使ってください。ドライバーは Secret をファイルシステムの設定に反映するため、別のバケットを指定するとファイルを読めなくなります。
sources:
  - https://github.com/juicedata/juicefs-csi-driver/issues/958
  - https://github.com/juicedata/juicefs-csi-driver/issues/1399
  - https://github.com/juicedata/juicefs-csi-driver/issues/884
  - https://github.com/juicedata/juicefs-csi-driver/issues/1291
  - https://github.com/juicedata/juicefs/issues/2348
  - https://github.com/juicedata/juicefs-csi-driver/blob/5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6/docs/en/administration/troubleshooting-cases.md
examples:
  - >-
    MountVolume.SetUp failed for volume "pv" : rpc error: code = Internal desc = Could not mount
    juicefs: mount redis://redis:6379/9 at /jfs/pv-ofmjtb failed, mountpod: juicefs-n1-pv-ofmjtb,
    failed log:
  - >-
    juicefs[720] <FATAL>: Storage ks3://b/test/ is not configured correctly: Failed to put:
    SecondLevelDomainForbidden
near_misses:
  - >-
    juicefs[57887] <INFO>: OK, vol1 is ready at /mnt/jfs
