title: at 'rootDirectory.path' failed to satisfy constraint
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'exceeds EFS limit of 100 characters'
  - 'Proposed path ''*limit of 100 characters'
  - 'Proposed path ''*limit of 4 subdirectories'
  - 'at ''rootDirectory.path'' failed to satisfy constraint'
summary:
  en: >-
    The EFS access point cannot be created because its directory path is too long, too deep or
    malformed.
  ja: ディレクトリのパスが長すぎる、深すぎる、または形式が不正なため、EFS のアクセスポイントを作成できません。
explanation:
  en: >-
    EFS limits the path to 100 characters and four levels. The driver joins basePath and
    subPathPattern, and by default appends a UUID, so long namespace and PVC names exceed the limit.
    Older drivers turn a basePath of / into an invalid double slash.
  ja: EFS のパスは 100 文字、4 階層までです。ドライバーは basePath と subPathPattern を連結し、デフォルトで UUID を付けるため、Namespace や PVC の名前が長いと上限を超えます。古いドライバーでは、basePath が / だとスラッシュが重なり、不正なパスになります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Compare basePath and subPathPattern with the path in the message.
  ja: basePath と subPathPattern を、メッセージのパスと比べます。
fix:
  en: >-
    Create a StorageClass with a shorter basePath without a trailing slash, and shorten or omit
    subPathPattern. Recreate the Pending PVC with it.
  ja: 末尾にスラッシュのない短い basePath の StorageClass を作成し、subPathPattern は短くするか省略します。その StorageClass で Pending の PVC を再作成します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1073
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1187
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/427
  - https://github.com/kanisterio/kanister/issues/2554
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
examples:
  - >-
    Failed to create access point: ValidationException: 1 validation error detected: Value
    '//pvc-1f0c' at 'rootDirectory.path' failed to satisfy constraint: Member must satisfy regular
    expression pattern
near_misses:
  - >-
    Value 'x' at 'roleArn' failed to satisfy constraint
