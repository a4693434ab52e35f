title: 'is forbidden: User … cannot patch resource "volumeattachments/status"'
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'User "system:serviceaccount:*cannot*resource "volumeattachments'
  - 'User "system:serviceaccount:*cannot*resource "csinodes"'
  - 'User "system:serviceaccount:*cannot*resource "csistoragecapacities"'
  - 'User "system:serviceaccount:*cannot*resource "volumesnapshot'
  - 'User "system:serviceaccount:*cannot*resource "persistentvolume'
  - 'User "system:serviceaccount:*cannot*resource "storageclasses"'
  - 'User "system:serviceaccount:*cannot*resource "volumeattributesclasses"'
  - 'User "system:serviceaccount:*cannot*resource "csidrivers"'
  - 'User "system:serviceaccount:*:csi-resizer" cannot'
  - 'User "system:serviceaccount:*:csi-provisioner" cannot'
  - 'User "system:serviceaccount:*:csi-attacher" cannot'
  - 'User "system:serviceaccount:*:csi-snapshotter" cannot'
  - 'Failed to add volume to node*User "system:serviceaccount:*" cannot '
  - 'can''t provision for claim*is forbidden: User "system:serviceaccount:'
unless:
  - 'kube-state-metrics'
  - 'kubernetes-dashboard'
summary:
  en: >-
    A controller cannot manage storage objects because its service account lacks an RBAC permission.
  ja: サービスアカウントに RBAC の権限がないため、コントローラーがストレージのオブジェクトを操作できません。
explanation:
  en: >-
    No role that is bound to the service account allows the request. The role may be incomplete, or
    its binding may be missing or name the wrong namespace for the service account. This often
    follows an upgrade of images without their roles, because newer versions can need more
    permissions, such as patch on volumeattachments/status.
  ja: サービスアカウントにバインドされたどのロールも、この要求を許可していません。ロールの権限が足りないか、バインディングがないか、バインディングに書かれたサービスアカウントの Namespace が誤っている可能性があります。新しいバージョンは volumeattachments/status の patch など追加の権限を必要とすることがあるため、ロールを更新せずにイメージだけをアップグレードした後によく起こります。
confirm:
  command: kubectl auth can-i --list --as=SERVICE_ACCOUNT_USER
  en: >-
    Check whether the verb and resource in the error are missing from the service account's
    permissions. Use the user in the error (SERVICE_ACCOUNT_USER).
  ja: エラー中のユーザー(SERVICE_ACCOUNT_USER)を指定します。エラーに示された操作とリソースが一覧にないことを確認します。
fix:
  en: >-
    Apply the RBAC manifests for the installed version of the controller, or add the verb and
    resource from the error to its role. Make sure that the role binding names the correct service
    account and namespace.
  ja: インストール済みのバージョンの RBAC マニフェストを適用するか、エラーに示された操作とリソースをロールに追加します。バインディングのサービスアカウント名と Namespace も確認します。
values:
  SERVICE_ACCOUNT_USER: 'User "*" cannot'
risk:
  en: >-
    Grant only what is missing. For example, permission to create PVs gives access to any node's
    files through hostPath.
  ja: 足りない権限だけを付与してください。たとえば PV を作成する権限があると、hostPath で任意のノードのファイルにアクセスできます。
sources:
  - https://github.com/scaleway/scaleway-csi/issues/39
  - https://github.com/datashim-io/datashim/issues/336
  - https://github.com/rook/rook/issues/6457
  - https://github.com/aleofreddi/csi-sanlock-lvm/issues/37
  - https://github.com/kubernetes-retired/driver-registrar/issues/62
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/1077
  - https://github.com/harvester/harvester/issues/10548
  - https://github.com/kubernetes/minikube/issues/6523
examples:
  - >-
    failed to mark as attached: volumeattachments.storage.k8s.io "csi-37c3" is forbidden: User
    "system:serviceaccount:kube-system:csi-controller" cannot patch resource
    "volumeattachments/status" in API group "storage.k8s.io" at the cluster scope
  - >-
    pods is forbidden: User "system:serviceaccount:storage:csi-resizer" cannot list resource "pods"
    in API group "" at the cluster scope
  - >-
    User "system:serviceaccount:default:csi-nodeplugin" cannot create resource "csidrivers" in API
    group "csi.storage.k8s.io"
  - >-
    csidrivers.storage.k8s.io "secrets-store.csi.k8s.io" is forbidden: User
    "system:serviceaccount:kube-system:secrets-store-csi-driver" cannot list resource "csidrivers"
    in API group "storage.k8s.io" at the cluster scope
  - >-
    AttachVolume.Attach failed for volume "pvc-8855" : rpc error: code = Internal desc = Failed to
    add volume to node n1: failed to patch VM n1: virtualmachines.kubevirt.io "n1" is forbidden:
    User "system:serviceaccount:default:guest" cannot patch resource "virtualmachines"
  - >-
    Error watching for provisioning success, can't provision for claim "default/data": events is
    forbidden: User "system:serviceaccount:kube-system:storage-provisioner" cannot list resource
    "events" in API group "" in the namespace "default"
near_misses:
  - >-
    User "system:serviceaccount:app:default" cannot list resource "pods" in API group ""
  - >-
    User "system:serviceaccount:monitoring:kube-state-metrics" cannot list resource
    "persistentvolumes" in API group "" at the cluster scope
