title: PersistentVolumeClaim "…" in namespace "…" exists and cannot be imported
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'PersistentVolumeClaim "*exists and cannot be imported into the current release'
  - 'PersistentVolume "*exists and cannot be imported into the current release'
  - 'StorageClass "*exists and cannot be imported into the current release'
  - 'CSIDriver "*exists and cannot be imported into the current release'
  - 'VolumeSnapshotClass "*exists and cannot be imported into the current release'
  - 'existing resource conflict: kind: PersistentVolume'
  - 'existing resource conflict: kind: StorageClass'
  - 'existing resource conflict: kind: CSIDriver'
  - 'existing resource conflict: kind: VolumeSnapshotClass'
  - 'existing resource conflict: namespace:*Kind=PersistentVolume'
  - 'existing resource conflict: namespace:*Kind=StorageClass'
  - 'existing resource conflict: namespace:*Kind=CSIDriver'
  - 'existing resource conflict: namespace:*Kind=VolumeSnapshotClass'
  - 'no PersistentVolumeClaim with the name "*" found'
  - 'no PersistentVolume with the name "*" found'
  - 'no StorageClass with the name "*" found'
  - 'original object PersistentVolume*with the name "*" not found'
  - 'original object StorageClass*with the name "*" not found'
summary:
  en: >-
    Helm stopped because a storage object in the chart already exists and does not belong to this
    release.
  ja: チャート内のストレージのオブジェクトがすでに存在し、このリリースのものではないため、Helm が処理を中止しました。
explanation:
  en: >-
    The object was created by hand, by a managed add-on, by a failed upgrade or by another release.
    PVs and StorageClasses are cluster-wide, so releases in different namespaces can collide. Helm
    3.2 and later adopt an object if its ownership label and annotations name the release.
  ja: このオブジェクトは、手作業、マネージドアドオン、失敗したアップグレード、または別のリリースによって作成されています。PV と StorageClass はクラスター全体で共有されるため、別の Namespace のリリースとも衝突します。Helm 3.2 以降は、所有者を示すラベルとアノテーションがリリースと一致するオブジェクトを引き継ぎます。
confirm:
  command: kubectl get pvc,pv,storageclass,csidriver -A --show-labels
  en: Find the object in the error, and check its app.kubernetes.io/managed-by label.
  ja: エラーに示されたオブジェクトの app.kubernetes.io/managed-by ラベルを確認します。
fix:
  en: >-
    If nothing else manages the object, let Helm adopt it. The error gives its kind (KIND), its name
    (NAME) and the release. Otherwise, use another name in the chart.
  ja: ほかに管理しているものがなければ、オブジェクトを Helm の管理下に移します。種類(KIND)、名前(NAME)、リリース名はエラーで確認します。ほかで管理されている場合は、チャートで別の名前を使います。
  command: kubectl annotate KIND NAME -n NAMESPACE meta.helm.sh/release-name=RELEASE meta.helm.sh/release-namespace=RELEASE_NAMESPACE helm.sh/resource-policy=keep
then:
  - en: Label it, and run Helm again.
    ja: ラベルを付けて、Helm をもう一度実行します。
    command: kubectl label KIND NAME -n NAMESPACE app.kubernetes.io/managed-by=Helm --overwrite
values:
  KIND: 'install: * "'
  RELEASE: 'release-name": must be set to "*"'
  NAMESPACE: '" in namespace "*" exists'
  NAME: 'PersistentVolumeClaim "*" in namespace'
  RELEASE_NAMESPACE: 'release-namespace": must be set to "*"'
risk:
  en: >-
    Without helm.sh/resource-policy=keep, uninstalling the release deletes an adopted PVC, and
    possibly its data.
  ja: helm.sh/resource-policy=keep がないと、リリースのアンインストール時に PVC が削除され、データも失われることがあります。
sources:
  - https://github.com/kubecost/docs/issues/77
  - https://github.com/apecloud/kubeblocks/issues/9105
  - https://github.com/helm/helm/issues/7564
  - https://github.com/helm/helm/blob/v3.0.2/pkg/action/validate.go
  - https://github.com/helm/helm/blob/v3.1.2/pkg/action/validate.go
  - https://github.com/helm/helm/blob/v3.1.2/pkg/kube/client.go
  - https://github.com/helm/helm/blob/e9b85e4d/pkg/kube/client.go
examples:
  - >-
    Unable to continue with install: PersistentVolumeClaim "data" in namespace "app" exists and
    cannot be imported into the current release: invalid ownership metadata
  - >-
    Unable to continue with update: existing resource conflict: kind: PersistentVolume, namespace: ,
    name: data
  - >-
    existing resource conflict: namespace: , name: gp2, existing_kind: storage.k8s.io/v1,
    Kind=StorageClass, new_kind: storage.k8s.io/v1, Kind=StorageClass
  - >-
    Error: UPGRADE FAILED: no PersistentVolumeClaim with the name "data" found
  - >-
    Error: INSTALLATION FAILED: Unable to continue with install: PersistentVolumeClaim "minio" in
    namespace "storage" exists and cannot be imported into the current release: invalid ownership
    metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to
    "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to
    "minio"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set
    to "storage"
near_misses:
  - >-
    Service "web" in namespace "app" exists and cannot be imported into the current release
  - >-
    existing resource conflict: kind: Service, namespace: app, name: web
