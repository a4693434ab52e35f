operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'code = Unauthenticated'
  - 'code = PermissionDenied'
  - 'Unauthorized'
  - 'not authorized'
  - 'NotAuthorized'
  - 'NotAuthenticated'
  - 'not authenticated'
  - 'unable to authenticate'
  - 'failed to authenticate'
  - 'authentication failed'
  - 'authentication error'
  - 'authentication required'
  - 'AuthenticationFailed'
  - 'AuthorizationFailed'
  - 'authorization failed'
  - 'All configured authentication methods failed'
  - 'InvalidAccessKeyId'
  - 'SignatureDoesNotMatch'
  - 'signature we calculated does not match'
  - 'Access Denied'
  - 'AccessDenied'
  - '403 Forbidden'
  - 'Forbidden.RAM'
  - 'invalid credentials'
  - 'Invalid JWT token'
  - 'token is expired'
  - 'token has expired'
  - 'ExpiredToken'
  - 'invalid_grant'
  - 'invalid_client'
  - 'cannot fetch token'
  - 'insufficient permission'
  - 'insufficient privileges'
  - 'does not have permission'
  - 'incorrect user name or password'
  - 'NoCredentialProviders'
  - 'could not find default credentials'
  - 'juicefs auth error'
  - 'status code: 401'
  - 'StatusCode: 401'
  - 'StatusCode=401'
  - 'status code 401'
  - 'googleapi: Error 401'
  - 'but got 401'
  - 'status code: 403'
  - 'StatusCode: 403'
  - 'StatusCode=403'
  - 'status code 403'
  - 'googleapi: Error 403'
  - 'but got 403'
unless:
  - 'mount error('
  - 'mount.nfs'
  - 'iscsiadm'
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'SmbGlobalMapping'
  - 'failed to fetch token'
  - 'system:node:'
  - 'dial unix'
  - 'rejectUnauthorized'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The storage backend rejected the request, likely because the driver's credentials are wrong or
    expired, or lack a permission.
  ja: ストレージシステムが呼び出しを拒否しました。ドライバーの認証情報が誤っているか、期限切れか、権限が不足している可能性があります。
explanation:
  en: >-
    The API key, token, password or SSH key may be wrong, revoked or encoded with a trailing
    newline. Valid credentials are also rejected if they lack permission for the operation, such as
    taking snapshots, or are restricted to other IP addresses. Existing PVs keep using their
    original Secret, even if you change the StorageClass.
  ja: API キー、トークン、パスワード、SSH 鍵が、誤っている、失効している、または末尾の改行ごとエンコードされていることが考えられます。ID が有効でも、スナップショットの作成など特定の操作のロールがない場合や、接続元のアドレスが制限されている場合があります。StorageClass を変更しても、PV の Secret の参照は変わりません。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the identity and the action that were rejected. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's controller pod. For a mount error, use the node
    plugin pod instead.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。拒否された ID と操作を確認します。
fix:
  en: >-
    Test the driver's credentials with the storage system's own client. If they are invalid, update
    the Secret that holds them, which the driver, StorageClass or PV refers to. If they are valid,
    grant the missing IAM role or permission. After updating the Secret, restart the controller pod
    if it reads credentials only at startup.
  ja: ドライバーの認証情報を、ストレージシステムのクライアントで試してください。無効な場合は、ドライバー、StorageClass、PV が参照する Secret を更新します。有効な場合は、不足している IAM ロールや権限を付与します。コントローラーの Pod が起動時にしか認証情報を読み込まない場合は、Secret の更新後に再起動します。
risk:
  en: >-
    If you grant the driver more permissions, grant only those that its documentation lists, not an
    administrator role.
  ja: 管理者のロールではなく、ドライバーのドキュメントにある権限だけを付与してください。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/democratic-csi/democratic-csi/issues/161
  - https://github.com/democratic-csi/democratic-csi/issues/200
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/722
  - https://github.com/digitalocean/csi-digitalocean/issues/29
  - https://github.com/vultr/vultr-csi/issues/94
  - https://github.com/kubernetes/minikube/issues/8846
  - https://github.com/juicedata/juicefs-csi-driver/blob/5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6/docs/en/administration/troubleshooting.md
  - https://github.com/kubernetes-csi/external-snapshotter/issues/779
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = Error:
    "401: Unauthorized"
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc =
    SDK.ServerError ErrorCode: InvalidAccessKeyId.NotFound
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Could not
    mount juicefs: juicefs auth error: Failed to fetch configuration for volume 'data', the token or
    volume is invalid.
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Unauthenticated desc = 401
    Unauthorized
  - >-
    Failed to create snapshot: failed to take snapshot of the volume r014-4ea5: "rpc error: code =
    Internal desc = {Code: InternalError, BackendError: The user is not authorized, RC:500}"
near_misses:
  - >-
    Failed to pull image "app:1": 401 Unauthorized
