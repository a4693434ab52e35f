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
    Accounts, projects and pools have quotas, and retained volumes and old snapshots count against
    them. Each node can also attach only a fixed number of disks, including those attached outside
    Kubernetes.
  ja: アカウント、プロジェクト、プールにはクォータがあり、保持されたボリュームや古いスナップショットも使用量に含まれます。各ノードにアタッチできるディスクの数にも上限があり、Kubernetes の外でアタッチしたものも数えられます。
confirm:
  command: kubectl get pv
  en: >-
    Look for Released volumes, and compare the usage in the storage system's console with the limit
    that the error names.
  ja: Released のボリュームを探し、ストレージシステムのコンソールにある使用量を、エラーに示された上限と比べます。
fix:
  en: >-
    Raise the quota with the provider or storage administrator, or delete volumes and snapshots that
    you no longer need. For an attachment limit, run the pod on a different or larger node.
  ja: プロバイダーやストレージの管理者に依頼してクォータを引き上げるか、不要になったボリュームやスナップショットを削除する。アタッチ数の上限の場合は、別のノードやより大きいノードで Pod を動かします。
risk:
  en: >-
    A Released volume still holds data, and a snapshot may be your only backup. Check before
    deleting either.
  ja: Released のボリュームにはデータが残っており、スナップショットが唯一のバックアップの場合もあります。削除する前に確認してください。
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
