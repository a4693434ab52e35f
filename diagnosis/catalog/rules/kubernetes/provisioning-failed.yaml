title: ProvisioningFailed…failed to provision volume with StorageClass
simulated: true
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'ProvisioningFailed'
  - 'failed to provision volume'
  - 'Volume provisioning failed'
  - 'binding volumes: provisioning failed'
  - 'pod has unbound immediate PersistentVolumeClaims'
summary:
  en: The provisioner tried to create a volume for the PVC and failed.
  ja: プロビジョナーが PVC のボリュームを作成しようとして失敗しました。
explanation:
  en: >-
    The real error is at the end of the event, usually after "desc =". Common ones are missing cloud
    permissions, an exhausted quota, an invalid StorageClass parameter and an unsupported access
    mode. The provisioner keeps retrying, so the PVC binds once the cause is fixed.
  ja: 本当のエラーはイベントの末尾、通常は「desc =」の後にあります。よくあるのは、クラウドの権限不足、クォータの超過、StorageClass のパラメーターの誤り、未対応のアクセスモードです。プロビジョナーは再試行を続けるため、原因を解消すれば PVC はバインドされます。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Read every ProvisioningFailed event to its end.
  ja: すべての ProvisioningFailed イベントを末尾まで読みます。
fix:
  en: >-
    Paste the output of kubectl describe pvc into the diagnosis (tsunagu why), which looks for the
    specific cause and its fix.
  ja: kubectl describe pvc の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
then:
  - en: If the event shows only a timeout, paste the log of the driver's controller pod too.
    ja: イベントにタイムアウトしか表示されない場合は、ドライバーのコントローラー Pod のログも貼り付けます。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    Warning ProvisioningFailed failed to provision volume with StorageClass "ebs-sc": rpc error:
    code = DeadlineExceeded desc = context deadline exceeded
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
near_misses:
  - >-
    Successfully provisioned volume pvc-1f0c
