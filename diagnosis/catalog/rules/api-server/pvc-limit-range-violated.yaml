title: maximum storage usage per PersistentVolumeClaim is …, but request is
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'storage usage per PersistentVolumeClaim is'
summary:
  en: The PVC was rejected because its size is outside the namespace's LimitRange.
  ja: サイズが Namespace の LimitRange の範囲外のため、PVC が拒否されました。
explanation:
  en: >-
    A LimitRange can set a minimum and a maximum storage request for each PVC. It also applies to
    the PVCs that a StatefulSet creates.
  ja: LimitRange は、PVC ごとの要求容量の最小値と最大値を設定できます。StatefulSet が作成する PVC にも適用されます。
confirm:
  command: kubectl describe limitrange -n NAMESPACE
  en: Compare the PVC's size with Min and Max in the PersistentVolumeClaim row.
  ja: PersistentVolumeClaim の行の Min と Max を読みます。
fix:
  en: >-
    Request a SIZE within the limit in the error, or ask the cluster administrator to change the
    LimitRange.
  ja: エラーに示された範囲内の SIZE を要求するか、クラスター管理者に LimitRange の変更を依頼します。
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: SIZE
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/plugin/pkg/admission/limitranger/admission.go
examples:
  - >-
    persistentvolumeclaims "data" is forbidden: maximum storage usage per PersistentVolumeClaim is
    2Gi, but request is 5Gi
near_misses:
  - >-
    maximum memory usage per Container is 1Gi, but limit is 2Gi
