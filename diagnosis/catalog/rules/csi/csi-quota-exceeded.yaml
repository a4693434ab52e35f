title: '403 Forbidden: quota exceeded'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'quota exceeded'
  - 'QuotaExceeded'
  - 'QUOTA_EXCEEDED'
  - 'exceeded for quota'
  - 'exceeded quota'
  - 'exceeds quota'
  - 'insufficient quota'
  - 'LimitExceeded'
  - 'limit exceeded'
  - 'limit_exceeded'
  - 'limit reached'
  - 'limit has been reached'
  - 'reached the maximum'
  - 'maximum number of'
  - 'code = ResourceExhausted'
  - 'exceed the maximum limit'
  - 'ExceedsAccountLimit'
unless:
  - 'rate limit'
  - 'ratelimit'
  - 'rate_limit'
  - 'RequestLimitExceeded'
  - 'too many requests'
  - 'throttl'
  - 'larger than max'
  - 'number of retries'
  - 'retry limit'
  - 'number of attempts'
overrides:
  - csi-credentials-rejected
  - csi-permission-denied
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The storage backend rejected the request, likely because a quota or limit on capacity, volumes,
    snapshots or attachments is reached.
  ja: ストレージシステムが呼び出しを拒否しました。容量、ボリューム数、スナップショット数、アタッチ数のクォータや上限に達している可能性があります。
explanation:
  en: >-
    Accounts, projects and pools have quotas, and Released PVs and old snapshots count against them.
    Before you delete a volume to free quota, check that no PV uses it, and back it up elsewhere.
    Each node can also attach only a fixed number of disks, including those attached outside
    Kubernetes.
  ja: アカウント、プロジェクト、プールにはクォータがあり、Released の PV や古いスナップショットも使用量に含まれます。クォータを空けるためにボリュームを削除する場合は、先にどの PV も使っていないことを確認し、別の場所にバックアップしてください。各ノードにアタッチできるディスクの数にも上限があり、Kubernetes の外でアタッチしたものも数えられます。
confirm:
  command: kubectl get pv
  en: >-
    Look for Released volumes, and compare the usage in the storage system's console with the limit
    that the error names.
  ja: Released のボリュームを探し、ストレージシステムのコンソールにある使用量を、エラーに示された上限と比べます。
fix:
  en: >-
    Ask the provider or your storage administrator to raise the quota. For an attachment limit, run
    the pod on another node.
  ja: プロバイダーやストレージの管理者に、クォータの引き上げを依頼します。アタッチ数の上限の場合は、別のノードで Pod を動かします。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9bbb2091aee763d9d2809cc81fdf31c6/pkg/csi/cinder/controllerserver.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
  - https://github.com/kubernetes-csi/external-snapshotter/issues/866
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/pull/1345
examples:
  - >-
    Warning VolumeResizeFailed resize volume "pvc-3f1a" by resizer "csi.example.com" failed: rpc
    error: code = Internal desc = 403 Forbidden: quota exceeded
  - >-
    failed to take snapshot of the volume 1097: 503 Service Unavailable: Cannot create a snapshot
    for volume 1097 because it would exceed the maximum limit of 10 snapshots
  - >-
    GRPC error: rpc error: code = Internal desc = expand volume error:
    Code="TotalSharesProvisionedCapacityExceedsAccountLimit"
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted desc =
    rate limit exceeded
  - >-
    pods "web" is forbidden: exceeded quota: compute
causes:
  - id: ebs-quota-exceeded
    driver: aws-ebs
    title: 'VolumeLimitExceeded: You have exceeded your maximum … storage limit'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'VolumeLimitExceeded'
      - 'MaxIOPSLimitExceeded'
      - 'exceeded your maximum*storage limit of'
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
      - 'Elastic Block Store'
      - 'EC2:'
      - 'TiB in this region'
    unless:
      - 'RunInstances'
      - 'CreateFleet'
    summary:
      en: >-
        The EBS volume cannot be created because the account has reached its regional EBS storage or
        IOPS quota.
      ja: アカウントがリージョンの EBS ストレージまたは IOPS のクォータに達したため、EBS ボリュームを作成できません。
    confirm:
      command: aws service-quotas list-service-quotas --service-code ebs
      en: Compare the quota for the volume type in the message with your usage in that region.
      ja: メッセージにあるボリュームタイプのクォータを、そのリージョンの使用量と比較します。
    fix:
      en: >-
        Request a higher quota. aws service-quotas list-service-quotas --service-code ebs shows the
        QUOTA_CODE of each volume type.
      ja: クォータの引き上げを申請します。ボリュームタイプごとの QUOTA_CODE は、aws service-quotas list-service-quotas --service-code ebs で確認できます。
      command: aws service-quotas request-service-quota-increase --service-code ebs --quota-code QUOTA_CODE --desired-value NEW_LIMIT
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2512
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
    examples:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: api error VolumeLimitExceeded:
        You have exceeded your maximum io2 storage limit of 30 TiB in this region.
    near_misses:
      - >-
        operation error EC2: RunInstances, api error VcpuLimitExceeded
  - id: cinder-quota-exceeded
    driver: cinder
    title: 'VolumeLimitExceeded: Maximum number of volumes allowed (…) exceeded for quota'
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Maximum number of volumes allowed (*) exceeded'
      - 'VolumeSizeExceedsAvailableQuota'
      - 'CreateVolume failed due to exceeded quota'
      - '/volumes], but got 413'
    summary:
      en: >-
        The Cinder volume cannot be created or expanded because the request exceeds the OpenStack
        project's volume quota.
      ja: 要求が OpenStack プロジェクトのボリュームのクォータを超えるため、Cinder のボリュームを作成または拡張できません。
    confirm:
      command: openstack limits show --absolute
      en: >-
        In the cluster's OpenStack project, compare the number of volumes and gigabytes in use with
        maxTotalVolumes and maxTotalVolumeGigabytes.
      ja: クラスターのプロジェクトで実行します。使用中のボリューム数と容量を、maxTotalVolumes および maxTotalVolumeGigabytes と比べます。
    fix:
      en: >-
        As an OpenStack administrator, raise the project's quota. If the message names gigabytes,
        use --gigabytes instead.
      ja: OpenStack の管理者として、プロジェクトのクォータを引き上げます。メッセージに gigabytes とある場合は、代わりに --gigabytes を使います。
      command: openstack quota set --volumes NEW_LIMIT PROJECT_ID
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/pull/1276
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/controllerserver.go
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
        CreateVolume failed with error Expected HTTP response code [202] when accessing [POST
        https://cloud.example.com:8776/v3/06ce/volumes], but got 413 instead {"overLimit":
        {"message": "VolumeLimitExceeded: Maximum number of volumes allowed (10) exceeded for quota
        'volumes'.", "code": 413}}
    near_misses:
      - >-
        Quota exceeded for cores: Requested 4, but already used 20 of 20 cores
  - id: digitalocean-quota-exceeded
    driver: digitalocean
    title: volume limit (…) has been reached
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'volume limit has been reached. Please contact support'
      - 'volume limit (*) has been reached'
      - 'volume/snapshot capacity limit exceeded'
    summary:
      en: >-
        DigitalOcean rejected the request because the account's limit on volumes or volume capacity
        has been reached.
      ja: アカウントのボリューム数または容量の上限に達したため、DigitalOcean が要求を拒否しました。
    confirm:
      command: doctl compute volume list
      en: Check the number and total size of the volumes, and look for ones that no PV refers to.
      ja: ボリュームの数と合計サイズを確認し、どの PV も参照していないものを探します。
    fix:
      en: Ask DigitalOcean support to raise the limit.
      ja: DigitalOcean のサポートに上限の引き上げを依頼します。
    sources:
      - https://github.com/digitalocean/csi-digitalocean/issues/128
      - https://github.com/digitalocean/csi-digitalocean/issues/476
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = ResourceExhausted
        desc = volume limit (7) has been reached. Current number of volumes: 7. Please contact
        support.
    near_misses:
      - >-
        cannot attach more volumes to the Droplet
  - id: gce-pd-quota-exceeded
    driver: gce-pd
    title: Quota 'SSD_TOTAL_GB' exceeded
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Quota ''SSD_TOTAL_GB'' exceeded'
      - 'Quota ''DISKS_TOTAL_GB'' exceeded'
      - 'Quota ''HDB_TOTAL_*'' exceeded'
      - 'failed to insert*disk*QUOTA_EXCEEDED'
    unless:
      - 'Error waiting for instance'
      - 'Instance ''*'' creation failed'
      - 'Error creating instance'
      - 'NodePool'
      - 'node pool'
      - 'scale up'
      - 'scale-up'
      - 'ScaleUp'
    summary:
      en: >-
        The Compute Engine disk cannot be created because the project's regional disk quota is used
        up.
      ja: プロジェクトのリージョンごとのディスク割り当てを使い切ったため、Compute Engine のディスクを作成できません。
    confirm:
      command: gcloud compute regions describe REGION
      en: >-
        Under quotas, check whether the usage of the metric in the message plus the requested size
        exceeds the limit. Use the region in the message (REGION).
      ja: メッセージにあるリージョンを指定します。quotas で、該当する指標の使用量に要求サイズを足すと上限を超えることを確認します。
    fix:
      en: >-
        Request a higher quota in IAM & Admin > Quotas. For SSD_TOTAL_GB, new PVCs can use a
        pd-standard StorageClass instead.
      ja: 「IAM と管理」>「割り当て」で引き上げを申請します。SSD_TOTAL_GB の場合は、新しい PVC に pd-standard の StorageClass を使うこともできます。
    values:
      REGION: 'in region *.'
    sources:
      - https://github.com/googlecodelabs/feedback/issues/440
      - https://github.com/kubeflow/kubeflow/issues/2401
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-cloud-provider/compute/gce-compute.go
    examples:
      - >-
        Failed to provision volume with StorageClass "fast": googleapi: Error 403: Quota
        'SSD_TOTAL_GB' exceeded. Limit: 100.0 in region us-west1., quotaExceeded
    near_misses:
      - >-
        Instance 'gke-pool-1' creation failed: Quota 'IN_USE_ADDRESSES' exceeded. Limit: 8.0 in
        region us-west1.
      - >-
        Error creating NodePool: Quota 'SSD_TOTAL_GB' exceeded. Limit: 500.0 in region us-west1.
  - id: filestore-quota-exceeded
    driver: gcp-filestore
    title: Quota limit 'EnterpriseStorageGibPerRegion' has been exceeded
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'Quota limit ''*StorageG*PerRegion'' has been exceeded'
      - 'Quota ''*StorageG*PerRegion'' exhausted'
    summary:
      en: >-
        The Filestore instance cannot be created because the project's regional quota for its tier
        is too low.
      ja: ティアに対するプロジェクトのリージョン割り当てが足りないため、Filestore インスタンスを作成できません。
    confirm:
      command: gcloud filestore instances list
      en: >-
        Add up the capacity of the instances in the affected tier and region, and compare the total
        with the limit in the message.
      ja: そのリージョンにある同じティアの容量を合計し、メッセージの上限と比べます。
    fix:
      en: >-
        In IAM & Admin > Quotas, request an increase of the quota named in the message, or use a
        StorageClass with another tier.
      ja: 「IAM と管理」の「割り当て」で該当する割り当ての引き上げを申請するか、別の tier の StorageClass を使います。
    sources:
      - https://github.com/hashicorp/terraform-provider-google/issues/13075
      - https://github.com/hashicorp/terraform-provider-google/issues/21241
      - https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/blob/2edb466b/pkg/csi_driver/controller.go
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = ResourceExhausted
        desc = googleapi: Error 429: Quota limit 'EnterpriseStorageGibPerRegion' has been exceeded.
        Limit: 3072 in region us-central1.
    near_misses:
      - >-
        googleapi: Error 429: Quota limit 'BackupsPerRegion' has been exceeded.
  - id: hetzner-quota-exceeded
    driver: hetzner
    title: volumes size limit exceeded (resource_limit_exceeded)
    operation: provision
    persistence: permanent
    confidence: certain
    patterns:
      - 'volumes size limit exceeded'
      - 'failed to create volume*(resource_limit_exceeded'
    summary:
      en: >-
        The Hetzner Cloud volume cannot be created because the account's volume limit has been
        reached.
      ja: アカウントのボリュームの上限に達したため、Hetzner Cloud のボリュームを作成できません。
    confirm:
      command: hcloud volume list
      en: >-
        Add up the sizes of the existing volumes and the requested volume, and compare the total
        with the Limits page in the Hetzner Console.
      ja: 各サイズと新しい要求を合計し、Hetzner Console の Limits ページと比べます。
    fix:
      en: Request a higher limit in the Hetzner Console.
      ja: Hetzner Console で上限の引き上げを申請します。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/251
      - https://github.com/hetznercloud/csi-driver/issues/499
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/docs/kubernetes/guides/troubleshooting.md
    examples:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
        failed to create volume: volumes size limit exceeded (resource_limit_exceeded)
    near_misses:
      - >-
        failed to publish volume: maximum number of volumes already attached to the server
        (resource_limit_exceeded)
  - id: csi-provision-quota-exceeded
    title: code = ResourceExhausted desc = quota exceeded
    operation: provision
    persistence: permanent
    patterns:
      - 'failed to provision volume*quota exceeded'
      - 'failed to provision volume*exceeded for quota'
      - 'failed to provision volume*Code: LimitExceeded'
      - 'failed to provision volume*error:LimitExceeded'
    unless:
      - 'rate limit'
      - 'ratelimit'
      - 'rate_limit'
      - 'too many'
      - 'throttl'
      - 'larger than max'
    overrides:
      - csi-capacity-exhausted
      - csi-quota-exceeded
      - csi-no-space
      - csi-credentials-rejected
      - csi-permission-denied
      - csi-backend-not-found
      - csi-backend-server-error
      - csi-operation-unsupported
    summary:
      en: Provisioning failed, likely because the account has reached a quota in the storage system.
      ja: プロビジョニングに失敗しました。アカウントがストレージシステムのクォータに達している可能性があります。
    confirm:
      command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
      en: >-
        Check the requested size in spec.resources.requests.storage, and compare it with what
        remains of the quota.
      ja: spec.resources.requests.storage の要求サイズを確認し、クォータの残りと比べます。
    fix:
      en: >-
        Ask the provider or your storage administrator to raise the quota. Provisioning is retried
        automatically.
      ja: プロバイダーやストレージの管理者に、クォータの引き上げを依頼します。プロビジョニングは自動的に再試行されます。
    sources:
      - https://github.com/oracle/terraform-provider-oci/issues/204
      - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
    examples:
      - >-
        failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted
        desc = quota exceeded
      - >-
        Failed to provision volume with StorageClass "oci": Service error:LimitExceeded
    near_misses:
      - >-
        persistentvolumeclaims "data" is forbidden: exceeded quota: storage
