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
    In the manifest or chart values, set the changed field back to the PVC's current value, even if
    Kubernetes filled in that value as a default. The field is often storageClassName
    (persistence.storageClass in many charts). Then apply the change as a patch, without forcing a
    replacement. To use another StorageClass or access mode, create a new PVC and copy the data.
  ja: マニフェストまたはチャートの値で、変更されたフィールドを PVC の現在の値に戻す。Kubernetes がデフォルトとして設定した値でも同様です。多くの場合は storageClassName (多くのチャートでは persistence.storageClass) です。その後、強制的な置き換えではなくパッチとして適用します。別の StorageClass やアクセスモードが必要な場合は、新しい PVC を作成してデータをコピーします。
risk:
  en: >-
    Do not delete a Bound PVC to get past this error. With the Delete reclaim policy, that destroys
    the data.
  ja: このエラーを回避するために Bound の PVC を削除しないでください。回収ポリシーが Delete の場合、データが失われます。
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
near_misses:
  - >-
    Job.batch "migrate" is invalid: spec.template: field is immutable
