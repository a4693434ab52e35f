title: 'Filesystem is not ready: operation error FSx: DescribeFileSystems, context canceled'
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'Filesystem is not ready:*context canceled'
  - 'failed to provision volume*deadline exceeded'
context:
  - 'fsx.csi.aws.com'
  - 'StorageClass "fsx'
  - 'operation error FSx'
summary:
  en: >-
    The FSx for Lustre volume is not ready, likely because creating the file system takes longer
    than the provisioner's timeout.
  ja: ファイルシステムの作成がプロビジョナーのタイムアウトより長くかかるため、FSx for Lustre のボリュームがまだ準備できていない可能性があります。
explanation:
  en: >-
    Each PVC gets a new file system, which can take longer than the default timeout of 5 minutes.
    The provisioner then retries. If no file system appears, the controller may be unable to reach
    the FSx or STS API.
  ja: PVC ごとに新しいファイルシステムが作成され、既定のタイムアウトの 5 分を超えることがあります。その場合、プロビジョナーは再試行します。ファイルシステムが現れない場合は、コントローラーが FSx や STS の API に接続できていないことが考えられます。
confirm:
  command: aws fsx describe-file-systems
  en: >-
    Look for a file system whose Lifecycle is CREATING, or FAILED with FailureDetails. Also check
    for duplicate file systems, which incur charges.
  ja: Lifecycle が CREATING か、FailureDetails を伴う FAILED かを確認します。課金される重複したファイルシステムがないかも確認します。
fix:
  en: >-
    Wait while the file system is CREATING, and raise --timeout on csi-provisioner if this recurs.
    Otherwise, fix the cause shown in FailureDetails or in the controller plugin's log.
  ja: CREATING の間は待ち、繰り返す場合は csi-provisioner の --timeout を延ばします。それ以外は、FailureDetails またはコントローラープラグインのログにある原因を解消します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/issues/433
  - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/blob/5b227125add708cd0b87c76abe1a4c074e71dfc5/pkg/driver/controller.go
examples:
  - >-
    rpc error: code = Internal desc = Filesystem is not ready: operation error FSx:
    DescribeFileSystems, context canceled
near_misses:
  - >-
    "WaitForFileSystemAvailable" filesystem="fs-0abc" status="CREATING"
