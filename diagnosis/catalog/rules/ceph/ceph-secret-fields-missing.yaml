title: missing ID field '…' in secrets
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'missing ID field ''*'' in secrets'
  - 'missing key field ''*'' in secrets'
  - 'desc = provided secret is empty'
  - 'desc = stage secrets cannot be nil or empty'
  - 'missing encryption passphrase in secrets'
context:
  - 'ceph'
  - 'rbd'
  - 'missing ID field '''
  - 'missing key field '''
  - 'invalid encryption kms configuration'
summary:
  en: >-
    Ceph CSI received no usable credentials: the Secret is not referenced, or it lacks the ID, key
    or passphrase field.
  ja: Ceph CSI が有効な認証情報を受け取っていません。Secret が参照されていないか、ID、キー、パスフレーズのいずれかのフィールドがありません。
explanation:
  en: >-
    The driver reads userID and userKey from the Secrets that the StorageClass or PV names. Older
    releases need adminID and adminKey for dynamically provisioned CephFS volumes. Encrypted volumes
    without a KMS also need encryptionPassphrase.
  ja: ドライバーは、StorageClass か PV が指定する Secret から userID と userKey を読み取ります。古いリリースでは、動的にプロビジョニングする CephFS ボリュームに adminID と adminKey が必要です。KMS を使わない暗号化ボリュームには encryptionPassphrase も必要です。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check whether the StorageClass has the provisioner-secret and node-stage-secret parameters. Then
    run kubectl describe secret to list each Secret's fields without their values.
  ja: provisioner-secret と node-stage-secret のパラメーターがあるかを確認します。各 Secret のフィールド名は、kubectl describe secret で値を表示せずに確認できます。
fix:
  en: >-
    Add the field that the message names to the Secret. If no Secret is referenced, use a
    StorageClass that sets csi.storage.k8s.io/provisioner-secret-name, node-stage-secret-name and
    their namespaces. A static PV needs nodeStageSecretRef.
  ja: メッセージにあるフィールドを Secret に追加します。Secret が参照されていない場合は、csi.storage.k8s.io/provisioner-secret-name、node-stage-secret-name とそれぞれの Namespace を設定した StorageClass を使います。静的な PV には nodeStageSecretRef が必要です。
risk:
  en: >-
    Never replace the passphrase of an existing encrypted volume, and keep a copy of it. The volume
    opens only with its original passphrase.
  ja: 既存の暗号化ボリュームは、元のパスフレーズでしか開けません。パスフレーズは置き換えず、控えを保管してください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/credentials.go
  - https://github.com/ceph/ceph-csi/issues/4548
  - https://github.com/ceph/ceph-csi/issues/3759
examples:
  - >-
    failed to provision volume with StorageClass "csi-rbd-sc": rpc error: code = InvalidArgument
    desc = missing ID field 'userID' in secrets
  - >-
    failed to provision volume with StorageClass "csi-rbd-sc": rpc error: code = InvalidArgument
    desc = provided secret is empty
  - >-
    GRPC error: rpc error: code = InvalidArgument desc = invalid encryption kms configuration:
    missing encryption passphrase in secrets
near_misses:
  - >-
    secrets "csi-rbd-secret" not found
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument desc
    = provided secret is empty
