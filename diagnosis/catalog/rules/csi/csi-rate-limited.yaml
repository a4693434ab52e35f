title: 429 Too Many Requests
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'Too Many Requests'
  - 'TooManyRequests'
  - 'rate limit'
  - 'rate_limit_exceeded'
  - 'rateLimitExceeded'
  - 'RequestLimitExceeded'
  - 'ThrottlingException'
  - 'client throttled'
  - 'would exceed context deadline'
  - 'status code: 429'
  - 'StatusCode: 429'
  - 'StatusCode=429'
  - 'status code 429'
  - 'googleapi: Error 429'
  - 'but got 429'
unless:
  - 'failed to fetch token'
overrides:
  - csi-credentials-rejected
  - csi-permission-denied
  - csi-kubernetes-api-unreachable
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
summary:
  en: The call was throttled, likely because too many requests are reaching the storage API.
  ja: 呼び出しが制限されました。ストレージ API へのリクエストが多すぎる可能性があります。
explanation:
  en: >-
    The limit is usually shared by every client of the account, and resets over time. Handling many
    volumes at once, or repeatedly retrying a failing call, can exhaust it. If the message says
    "client rate limiter", the driver reached its own limit on Kubernetes API requests, or the call
    had already timed out.
  ja: 制限は通常、アカウントのすべてのクライアントで共有され、時間がたつと解除されます。多数のボリュームの同時処理や、失敗した呼び出しの繰り返しで使い切ることがあります。client rate limiter のエラーは、Kubernetes API へのリクエストに対するドライバー自身の制限か、すでにタイムアウトした呼び出しが原因です。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Check the driver's log for a call that keeps repeating. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the node plugin pod and its namespace for a mount error, or otherwise the controller pod.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。繰り返されている呼び出しを探します。
fix:
  en: >-
    Wait while Kubernetes retries, and avoid restarting pods, which adds requests. If throttling
    recurs, upgrade the driver, lower the sidecars' --worker-threads, or ask the provider for a
    higher limit.
  ja: Kubernetes の再試行を待ちます。リクエストが増えるため、Pod の再起動は避けてください。再発する場合は、ドライバーをアップグレードするか、サイドカーの --worker-threads を減らすか、プロバイダーに上限の引き上げを依頼します。
sources:
  - https://github.com/hetznercloud/csi-driver/issues/346
  - https://github.com/digitalocean/csi-digitalocean/issues/81
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/README.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = 429 Too
    Many Requests
near_misses:
  - >-
    Failed to pull image "app:1": 429 Too Many Requests
causes:
  - id: ebs-api-throttled
    driver: aws-ebs
    title: Got RequestLimitExceeded error on AWS request
    operation: attach
    persistence: transient
    confidence: certain
    patterns:
      - 'RequestLimitExceeded'
    context:
      - 'ebs.csi.aws.com'
      - 'ebs.csi.eks.amazonaws.com'
      - 'aws-ebs'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'StorageClass "gp2'
      - 'StorageClass "gp3'
      - 'StorageClass "ebs'
      - 'volume "vol-0'
      - 'volume vol-0'
      - 'ebs-csi-controller'
      - 'ebs-plugin'
      - 'dry-run EC2 API call'
      - 'EBS volume "'
      - 'tach volume "vol-'
      - 'error listing AWS instances'
      - 'EC2: AttachVolume'
      - 'ec2::AttachVolume'
      - 'ec2::DescribeVolumes'
      - 'ec2::ModifyVolume'
    unless:
      - 'RunInstances'
      - 'CreateFleet'
      - 'NetworkInterface'
      - 'SecurityGroup'
      - 'TencentCloud'
    summary:
      en: The EBS volume operation is delayed because the EC2 API is throttling the account.
      ja: EC2 API がアカウントをスロットリングしているため、EBS ボリュームの操作が遅れています。
    confirm:
      command: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
      en: Look for repeated RequestLimitExceeded entries, which show the calls that are throttled.
      ja: RequestLimitExceeded の行で、どの呼び出しが制限されているかがわかります。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/faq.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1148
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could
        not attach volume "vol-0abc" to node "i-0def": RequestLimitExceeded
      - >-
        Got RequestLimitExceeded error on AWS request (ec2::ModifyVolume)
    near_misses:
      - >-
        operation error EC2: RunInstances, api error RequestLimitExceeded
  - id: azure-throttled
    driver: azure
    title: azure cloud provider throttled for operation
    operation: provision
    persistence: transient
    confidence: certain
    patterns:
      - 'azure cloud provider throttled for operation'
      - 'cloud provider rate limited('
      - 'SubscriptionRequestsThrottled'
      - 'HTTPStatusCode: 429'
      - 'too many requests have been received for this subscription'
      - 'RESPONSE 429: 429'
    context:
      - 'disk.csi.azure.com'
      - 'file.csi.azure.com'
      - 'blob.csi.azure.com'
      - 'kubernetes.io/azure-disk'
      - 'kubernetes.io/azure-file'
      - 'Microsoft.Compute/disks'
      - 'compute.DisksClient'
      - 'failed to provision volume'
      - 'ProvisioningFailed'
      - 'attach failed for volume'
      - 'FailedAttachVolume'
      - 'DetachVolume.Detach failed'
      - 'Attach volume*to instance'
      - 'Volume not found, failed with'
      - 'failed to get azure instance id'
      - 'attachError'
      - 'azureDisk - '
      - 'VolumeFailedDelete'
      - 'VolumeResizeFailed'
      - 'failed to create file share'
      - 'failed to ensure storage account'
      - 'could not get storage key'
      - 'throttled for operation Disk'
      - 'GetAccountInfo('
    unless:
      - 'load balancer'
      - 'loadBalancers'
      - 'pull image'
      - 'vault.azure.net'
      - 'secrets store'
      - 'failed to get objectType'
    confirm:
      command: >-
        kubectl get events -A | grep -i -e throttl -e 'too many requests' -e 'code: 429' -e 'rate limited'
      en: >-
        Check whether several volumes report errors at the same time, which confirms throttling.
        RetryAfter shows how long the driver waits.
      ja: 複数のボリュームで同時にエラーが出ていれば、スロットリングです。RetryAfter はドライバーが待機する時間です。
    fix:
      en: >-
        Wait for the retry, and avoid restarting pods, which adds requests. If the message says
        "rate limited", raise cloudProviderRateLimitQPS and cloudProviderRateLimitBucket in
        azure.json.
      ja: 再試行を待ちます。リクエストが増えるため、Pod の再起動は避けてください。メッセージに「rate limited」とある場合は、azure.json の cloudProviderRateLimitQPS と cloudProviderRateLimitBucket を引き上げます。
    sources:
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/773
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1224
      - https://github.com/Azure/aks-engine/issues/3097
      - https://github.com/kubernetes/kubernetes/issues/77108
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/200
    examples:
      - >-
        failed to provision volume with StorageClass "managed-csi": rpc error: code = Internal desc
        = Retriable: true, RetryAfter: 297s, HTTPStatusCode: 0, RawError: azure cloud provider
        throttled for operation DiskCreateOrUpdate with reason "client throttled"
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Attach
        volume /subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c to
        instance aks-pool-1-vmss000000 failed with Retriable: true, RetryAfter: 297s,
        HTTPStatusCode: 0, RawError: azure cloud provider throttled for operation VMSSVMUpdateAsync
        with reason "client throttled"
      - >-
        failed to provision volume with StorageClass "azurefile-csi": rpc error: code = Internal
        desc = could not list storage accounts for account type Premium_LRS: Retriable: true,
        HTTPStatusCode: 429
    near_misses:
      - >-
        Error syncing load balancer: azure cloud provider throttled for operation LBGet with reason
        "client throttled"
  - id: snapshot-rate-limited
    driver: snapshot
    title: The maximum per volume CreateSnapshot request rate has been exceeded
    operation: snapshot
    confidence: certain
    patterns:
      - 'SnapshotCreationPerVolumeRateExceeded'
      - 'maximum per volume CreateSnapshot request rate'
      - 'failed to create snapshot: this operation is rate-limited'
    summary:
      en: >-
        The cloud provider refused the snapshot because the same volume was snapshotted too
        recently.
      ja: 同じボリュームのスナップショットを取った直後のため、クラウドプロバイダーがスナップショットを拒否しました。
    confirm:
      command: kubectl get volumesnapshots -A
      en: Look for snapshots of one PVC taken close together. Check backup schedules too.
      ja: 同じ PVC のスナップショットが短い間隔で取られていないか調べます。バックアップのスケジュールも確認します。
    fix:
      en: >-
        Wait and try again, and stagger schedules that cover the same volume. If the error persists,
        fix the first error in the csi-snapshotter log, such as a fast snapshot restore failure.
      ja: 時間をおいて再実行し、同じボリュームを対象とするスケジュールの時刻をずらします。続く場合は、高速スナップショット復元の失敗など、csi-snapshotter のログにある最初のエラーを解消します。
    risk:
      en: >-
        A backup whose snapshot failed has no data for this volume. Keep older backups until a new
        one completes.
      ja: スナップショットに失敗したバックアップには、このボリュームのデータがありません。新しいバックアップが完了するまで、古いものを残してください。
    sources:
      - https://github.com/velero-io/velero/issues/5776
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1608
      - https://github.com/digitalocean/velero-plugin/issues/6
    examples:
      - >-
        error taking snapshot of volume: rpc error: code = Unknown desc =
        SnapshotCreationPerVolumeRateExceeded: The maximum per volume CreateSnapshot request rate
        has been exceeded.
    near_misses:
      - >-
        RequestLimitExceeded: Request limit exceeded.
