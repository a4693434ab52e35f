title: 'chown: changing ownership of ''…'': Operation not permitted'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'chown*Operation not permitted'
  - 'changing ownership of*Operation not permitted'
  - 'data directory*has wrong ownership'
context:
  - 'efs.csi.aws.com'
  - 'fsap-'
  - 'provisioningMode*efs-ap'
  - 'StorageClass: efs'
  - 'storageClassName: efs'
summary:
  en: >-
    The container cannot own its files on EFS, likely because the access point enforces a different
    UID and GID.
  ja: コンテナが EFS 上のファイルの所有者になれません。アクセスポイントが別の UID と GID を強制している可能性があります。
explanation:
  en: >-
    A dynamically provisioned EFS volume performs every operation as the access point's POSIX user,
    even for root. Changing ownership therefore fails, and databases find that another user owns
    their directory.
  ja: 動的にプロビジョニングされた EFS ボリュームでは、root の操作も含めてすべてアクセスポイントの POSIX ユーザーとして実行されます。そのため所有者の変更は失敗し、データベースからはディレクトリの所有者が別のユーザーに見えます。
confirm:
  command: aws efs describe-access-points --access-point-id ACCESS_POINT_ID
  en: >-
    Compare the access point's PosixUser with the application's user. Replace ACCESS_POINT_ID with
    the ID that starts with fsap- in the PV's volumeHandle.
  ja: PV の volumeHandle にある fsap- で始まる ID を指定し、PosixUser をアプリケーションのユーザーと比較します。
fix:
  en: >-
    Run the pod as the access point's UID and GID, which ls -ln shows on the volume, and disable any
    init container that runs chown. For new PVCs, you can set uid and gid in the StorageClass
    instead.
  ja: Pod をアクセスポイントの UID と GID(ボリュームで ls -ln を実行すると確認できます)で動かし、chown を実行する Init コンテナを無効にします。新しい PVC では、代わりに StorageClass に uid と gid を設定できます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      securityContext:
        runAsUser: UID
        runAsGroup: GID
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/300
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/parameters.md
  - https://github.com/bitnami/charts/issues/29279
examples:
  - >-
    StorageClass: efs-sc chown: changing ownership of '/data': Operation not permitted
near_misses:
  - >-
    chown: changing ownership of '/data': Operation not permitted
