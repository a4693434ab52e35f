title: 'CSIDriver "…" is invalid: … field is immutable'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'CSIDriver "*" is invalid*field is immutable'
  - 'CSIDriver.storage.k8s.io "*" is invalid*field is immutable'
summary:
  en: The driver upgrade was rejected because it changes an immutable field of the CSIDriver object.
  ja: CSIDriver オブジェクトの変更できないフィールドを変更するため、ドライバーのアップグレードが拒否されました。
explanation:
  en: >-
    Fields such as attachRequired, and fsGroupPolicy on older Kubernetes versions, cannot be
    updated. A new driver release may set a different value.
  ja: attachRequired や、古い Kubernetes での fsGroupPolicy などのフィールドは更新できません。ドライバーの新しいリリースで値が変わることがあります。
confirm:
  command: kubectl get csidriver -o yaml
  en: Compare the field in the error with the new manifest.
  ja: エラーに示されたフィールドを新しいマニフェストと比べます。
fix:
  en: Read the driver's upgrade notes, and save the CSIDriver that the error names.
  ja: ドライバーのアップグレード手順を確認し、エラーに示された CSIDriver を保存します。
  command: kubectl get csidriver DRIVER_NAME -o yaml > csidriver-DRIVER_NAME.yaml
then:
  - en: Delete only that object, and immediately repeat the upgrade.
    ja: そのオブジェクトだけを削除し、すぐにアップグレードをやり直します。
    risky: true
    command: kubectl delete csidriver DRIVER_NAME
values:
  DRIVER_NAME: 'CSIDriver "*" is invalid'
risk:
  en: >-
    Deleting the CSIDriver object can make new attachments and mounts fail until it is recreated.
    Changing fsGroupPolicy can change file ownership at the next mount.
  ja: CSIDriver オブジェクトを削除すると、再作成するまで新しいアタッチやマウントが失敗することがあります。fsGroupPolicy を変更すると、次のマウント時にファイルの所有権が変わることがあります。
sources:
  - https://github.com/hetznercloud/csi-driver/issues/308
  - https://github.com/kubernetes/kubernetes/issues/97054
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/charts/aws-ebs-csi-driver/CHANGELOG.md
examples:
  - >-
    The CSIDriver "csi.example.com" is invalid: spec.fsGroupPolicy: Invalid value: "File": field is
    immutable
near_misses:
  - >-
    Deployment.apps "csi-controller" is invalid: spec.selector: Invalid value: field is immutable
  - >-
    CSIDriver csi.example.com unchanged; Deployment.apps "csi-controller" is invalid: spec.selector:
    field is immutable
