title: no available backends for storage class
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'no available backends for storage class'
  - 'Couldn''t find any host available to create Volume'
  - 'Failed to get available location, err: DSM Api error'
  - 'Failed to add DSM: '
summary:
  en: >-
    Provisioning failed, likely because no working Trident backend or Synology NAS matches the
    StorageClass.
  ja: StorageClass に一致する、稼働中の Trident バックエンドや Synology NAS がないため、プロビジョニングに失敗した可能性があります。
explanation:
  en: >-
    Trident needs a backend whose pools match the StorageClass's parameters and the PVC's access
    mode and zone. Synology's driver reports the same message for any failure, including a failed
    login, a dsm parameter that differs from the configured host, or a wrong location.
  ja: Trident には、StorageClass のパラメーターと PVC のアクセスモードやゾーンに一致するプールを持つバックエンドが必要です。Synology のドライバーは、ログインの失敗、設定したホストと異なる dsm パラメーター、location の誤りなど、どの失敗でも同じメッセージを返します。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Compare the parameters with the configured backends, and read the earlier errors in the
    controller plugin's log.
  ja: パラメーターを設定済みのバックエンドと比べ、コントローラープラグインのログで先に出ているエラーを確認します。
fix:
  en: >-
    For Trident, add or fix the backend, assign aggregates to its SVM, and use a StorageClass whose
    backendType and selector match. For Synology, use a DSM user in the administrators group,
    correct the host and credentials in client-info.yml, and restart the controller. The dsm
    parameter must match that host, and location must be a volume such as /volume1.
  ja: Trident では、バックエンドを追加または修正し、SVM にアグリゲートを割り当て、backendType と selector が一致する StorageClass を使います。Synology では、administrators グループの DSM ユーザーを使い、client-info.yml のホストと認証情報を修正してコントローラーを再起動します。dsm はそのホストと一致させ、location には /volume1 などのボリュームを指定します。
lesson: volumes
sources:
  - https://github.com/NetApp/trident/blob/71dd7161840c3d1ef0be16a97891f745e9224e27/core/orchestrator_core.go
  - https://github.com/NetApp/trident/issues/291
  - https://github.com/NetApp/trident/issues/12
  - https://github.com/SynologyOpenSource/synology-csi/blob/280790021bf8815232132a19e13795c5d13af677/pkg/dsm/service/dsm.go
  - https://github.com/SynologyOpenSource/synology-csi/issues/42
  - https://github.com/SynologyOpenSource/synology-csi/issues/65
examples:
  - >-
    ProvisioningFailed netapp.io/trident no available backends for storage class basic
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = Couldn't
    find any host available to create Volume
  - >-
    Failed to create Volume: rpc error: code = Internal desc = Failed to get available location,
    err: DSM Api error. Error code:105
near_misses:
  - >-
    Added a new backend.
