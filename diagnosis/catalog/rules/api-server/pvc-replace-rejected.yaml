title: 'failed to replace object: PersistentVolumeClaim "…" is invalid: spec: Forbidden'
operation: apply
persistence: permanent
confidence: likely
patterns:
  - 'failed to replace object: PersistentVolumeClaim "*immutable after creation'
  - 'immutable after creation except resources.requests*- VolumeName: "*+ VolumeName: "",'
overrides:
  - pvc-spec-immutable
summary:
  en: >-
    The update was rejected, likely because it replaces a Bound PVC with a manifest that has no
    volumeName.
  ja: 更新が拒否されました。volumeName のないマニフェストで Bound の PVC を置き換えようとした可能性があります。
explanation:
  en: >-
    Kubernetes fills in volumeName and the default storageClassName, and both fields are then
    immutable. Helm's --force flag, Argo CD's Replace=true option and kubectl replace overwrite the
    whole object, so they try to clear any field that the manifest omits.
  ja: volumeName とデフォルトの storageClassName は Kubernetes が設定し、その後は変更できません。Helm の --force、Argo CD の Replace=true、kubectl replace はオブジェクト全体を上書きするため、マニフェストにないフィールドを空にしようとします。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: >-
    Check whether the PVC has a volumeName that the manifest lacks, and whether any other fields
    differ.
  ja: PVC には、マニフェストにない volumeName があります。他のフィールドも異なっていないか確認します。
fix:
  en: >-
    Turn off Helm's force option or Argo CD's Replace=true option. If you need that option, add the
    PVC's current values to its manifest.
  ja: Helm の force オプションや Argo CD の Replace=true オプションを無効にします。そのオプションが必要な場合は、PVC の現在の値をマニフェストに追加します。
  yaml: |
    # PersistentVolumeClaim
    spec:
      volumeName: PV_NAME
      storageClassName: STORAGE_CLASS
risk:
  en: Do not delete the PVC or remove it from the chart. Either can destroy its data.
  ja: PVC を削除したり、チャートから外したりしないでください。どちらもデータが失われるおそれがあります。
sources:
  - https://github.com/owncloud-docker/helm-charts/pull/69
  - https://github.com/helm/helm/blob/e9b85e4de16ad45805843fb121748018cf89094b/pkg/kube/client.go
  - https://github.com/helm/charts/issues/1472
examples:
  - >-
    Error: UPGRADE FAILED: failed to replace object: PersistentVolumeClaim "data" is invalid: spec:
    Forbidden: spec is immutable after creation except resources.requests for bound claims
near_misses:
  - >-
    cannot patch "data" with kind PersistentVolumeClaim: spec is immutable after creation except
    resources.requests for bound claims
