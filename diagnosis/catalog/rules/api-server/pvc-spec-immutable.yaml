title: spec is immutable after creation except resources.requests for bound claims
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'immutable after creation except resources.requests'
  - 'PersistentVolumeClaim "*" is invalid: spec: Forbidden: field is immutable after creation'
summary:
  en: The update was rejected because it changes an immutable field of an existing PVC.
  ja: 既存の PVC の変更できないフィールドを変更しようとしたため、更新が拒否されました。
explanation:
  en: >-
    Only the storage request and volumeAttributesClassName can change, and only while the PVC is
    Bound. Usually the manifest has a different or empty storageClassName or accessModes. Replacing
    the object, as Helm's --force flag and Argo CD's Replace=true option do, also tries to clear
    volumeName.
  ja: 変更できるのは要求容量と volumeAttributesClassName だけで、それも PVC が Bound の間に限られます。多くの場合、マニフェストの storageClassName や accessModes が異なるか空です。Helm の force オプションや Argo CD の Replace でオブジェクトを置き換えると、volumeName も空になります。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: >-
    Compare storageClassName, volumeName and accessModes with the manifest. If the error includes a
    diff, the lines marked - and + show the changed field.
  ja: storageClassName、volumeName、accessModes をマニフェストと比べます。エラーに差分が含まれる場合は、- と + の行が変更されたフィールドを示します。
fix:
  en: >-
    Set the changed field, usually storageClassName (persistence.storageClass in many charts), back
    to the PVC's current value. Another StorageClass or access mode needs a new PVC and a copy of
    the data.
  ja: 変更したフィールドを PVC の現在の値に戻します。通常は storageClassName(多くのチャートでは persistence.storageClass)です。StorageClass やアクセスモードを変えるには、新しい PVC を作成してデータをコピーします。
  yaml: |
    # PersistentVolumeClaim
    spec:
      storageClassName: CURRENT_CLASS
risk:
  en: Do not delete the PVC to get past this error. That can destroy its data.
  ja: このエラーを回避するために PVC を削除しないでください。データが失われるおそれがあります。
values:
  # Only the JSON form of the diff is certain to list the current value first.
  CURRENT_CLASS: '- "StorageClassName": "*"'
lesson: reclaim
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/sigstore/helm-charts/issues/548
  - https://github.com/snyk/kubernetes-monitor/issues/667
examples:
  - >-
    Error: UPGRADE FAILED: cannot patch "data" with kind PersistentVolumeClaim:
    PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation
    except resources.requests for bound claims
  - >-
    spec is immutable after creation except resources.requests and volumeAttributesClassName for
    bound claims - "StorageClassName": "fast", + "StorageClassName": null,
near_misses:
  - >-
    Job.batch "migrate" is invalid: spec.template: field is immutable
