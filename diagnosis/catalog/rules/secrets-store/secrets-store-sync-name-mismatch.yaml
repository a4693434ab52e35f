title: file matching objectName … not found in the pod
operation: start-container
persistence: permanent
confidence: certain
patterns:
  - 'file matching objectName*not found in the pod'
summary:
  en: >-
    The Secrets Store CSI Driver cannot sync the Secret because secretObjects names a file that is
    not in the volume.
  ja: Secrets Store CSI Driver が Secret を同期できません。secretObjects がボリュームに存在しないファイルを指定しています。
explanation:
  en: >-
    objectName under secretObjects is the name of the mounted file. That is the objectAlias if there
    is one, not the name in the external store.
  ja: secretObjects の objectName はマウントされたファイルの名前です。objectAlias がある場合は、外部ストアでの名前ではなく、その別名になります。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: Compare secretObjects with objectName and objectAlias in parameters.objects.
  ja: secretObjects を、parameters.objects の objectName および objectAlias と比較します。
fix:
  en: Set each objectName under secretObjects to the mounted file's name, and restart the pod.
  ja: secretObjects の各 objectName をマウントされるファイルの名前に合わせ、Pod を再起動します。
  by_hand: [stop-pods]
sources:
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/673
examples:
  - >-
    FailedToCreateSecret failed to get data in spc default/app for secret db, err: file matching
    objectName db-password not found in the pod
near_misses:
  - >-
    Error: secret "db" not found
