title: 'error getting secret … in namespace …: secrets … not found'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'failed to provision volume*error getting secret*not found'
  - 'ProvisioningFailed*error getting secret*not found'
  - 'failed to find the secret*in the namespace*not found'
summary:
  en: >-
    The CSI driver cannot be called because the StorageClass or volume refers to a Secret that does
    not exist.
  ja: StorageClass またはボリュームに指定された Secret が存在しないため、CSI ドライバーを呼び出せません。
explanation:
  en: >-
    The driver's credentials come from Secrets named in the StorageClass, and a StorageClass copied
    from an example often has the wrong namespace. Each PV keeps its own references, so changing the
    StorageClass does not fix existing volumes. An inline volume's Secret must be in the pod's
    namespace.
  ja: ドライバーの認証情報は StorageClass に指定された Secret から渡されますが、サンプルからコピーしたクラスでは Namespace が誤っていることがよくあります。参照は各 PV に保存されるため、クラスを変更しても既存のボリュームは直りません。インラインボリュームの Secret は Pod と同じ Namespace に必要です。
confirm:
  command: kubectl get secret -A --field-selector metadata.name=SECRET_NAME
  en: >-
    Check whether the Secret is missing or is in another namespace. Use the name in the error
    (SECRET_NAME).
  ja: エラー中の名前(SECRET_NAME)を指定します。Secret がないか、別の Namespace にあることを確認します。
fix:
  en: >-
    Create the Secret with the name and namespace in the error. Repeat --from-file for each key that
    the driver documents.
  ja: エラーにある名前と名前空間で Secret を作成します。ドライバーのドキュメントにあるキーごとに --from-file を指定します。
  command: kubectl create secret generic SECRET_NAME -n SECRET_NAMESPACE --from-file=KEY=FILE
values:
  SECRET_NAME: 'secrets "*" not found'
  SECRET_NAMESPACE: ' in namespace *: secret'
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes/kubernetes/blob/04de18264d51b462b477fd1c251fd7d0eea1b89b/pkg/volume/csi/csi_util.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": error getting secret storage-creds in
    namespace default: secrets "storage-creds" not found
  - >-
    MountVolume.MountDevice failed for volume "data" : kubernetes.io/csi: failed to find the secret
    storage-creds in the namespace default with error: secrets "storage-creds" not found
near_misses:
  - >-
    error getting secret tls in namespace web: secrets "tls" not found
  - >-
    MountVolume.SetUp failed for volume "tls" : secret "tls" not found
