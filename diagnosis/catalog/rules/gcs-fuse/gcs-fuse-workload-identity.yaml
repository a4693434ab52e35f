title: code = Unauthenticated desc = failed to prepare storage service
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'storage service manager failed to setup service'
  - 'Workload Identity Federation is not enabled on node'
  - 'Unauthenticated desc = failed to prepare storage service'
  - 'gcsfuse*Permission ''iam.serviceAccounts.getAccessToken'' denied'
  - 'sidecar container failed*Permission ''iam.serviceAccounts.getAccessToken'' denied'
  - 'SetUpBucket*Unable to generate access token'
unless:
  - 'Error 403'
  - 'bucket doesn''t exist'
summary:
  en: >-
    The Cloud Storage FUSE driver cannot get credentials, likely because Workload Identity is not
    set up for the pod or node pool.
  ja: Cloud Storage FUSE ドライバーが認証情報を取得できません。Pod またはノードプールの Workload Identity が未設定の可能性があります。
explanation:
  en: >-
    Workload Identity must be enabled on both the cluster and the node pool. A ServiceAccount that
    impersonates a Google service account also needs a matching IAM binding. A new setup can take
    about five minutes to apply.
  ja: Workload Identity はクラスターとノードプールの両方で有効にする必要があります。Google サービスアカウントを借用する ServiceAccount には、対応する IAM バインディングも必要です。新しい設定の反映には 5 分ほどかかることがあります。
confirm:
  command: kubectl get nodes -L iam.gke.io/gke-metadata-server-enabled
  en: >-
    Check that the label column shows true for the pod's node. If it does, check the
    iam.gke.io/gcp-service-account annotation of the pod's ServiceAccount.
  ja: Pod のノードが true である必要があります。true の場合は、Pod の ServiceAccount の iam.gke.io/gcp-service-account アノテーションを確認します。
fix:
  en: >-
    Enable Workload Identity on the cluster, and use a node pool with
    --workload-metadata=GKE_METADATA. If the ServiceAccount is annotated with a Google service
    account, grant the ServiceAccount roles/iam.workloadIdentityUser on that account.
  ja: クラスターで Workload Identity を有効にし、--workload-metadata=GKE_METADATA のノードプールを使います。ServiceAccount にアノテーションがある場合は、その Google サービスアカウントに対する roles/iam.workloadIdentityUser を付与します。
risk:
  en: >-
    Enabling Workload Identity on an existing node pool disrupts its pods, and they can no longer
    use the node's service account.
  ja: 既存のノードプールを変更すると Pod が中断され、ノードのサービスアカウントを使えなくなります。
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/pkg/csi_driver/node.go
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/pkg/sidecar_mounter/sidecar_mounter.go
  - https://github.com/GoogleCloudPlatform/ai-on-gke/issues/488
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Unauthenticated desc = failed to
    prepare storage service: storage service manager failed to setup service: timed out waiting for
    the condition
  - >-
    the sidecar container failed with error: mountWithArgs: compute: Received 403 Unable to generate
    access token; IAM returned 403 Forbidden: Permission 'iam.serviceAccounts.getAccessToken' denied
    on resource
near_misses:
  - >-
    NodePublishVolume request is aborted due to rate limit
