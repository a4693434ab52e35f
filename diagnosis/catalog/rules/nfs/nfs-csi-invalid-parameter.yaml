title: invalid parameter "…" in storage class
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'invalid parameter "*" in storage class'
  - 'server is a required parameter'
  - 'share is a required parameter'
  - 'invalid mountPermissions'
context:
  - 'nfs.csi.k8s.io'
  - 'csi-nfs'
  - 'nfs-csi'
  - 'StorageClass "nfs'
  - 'server is a required parameter'
summary:
  en: >-
    The NFS CSI driver rejected the StorageClass because a parameter is unknown, invalid or missing.
  ja: パラメーターが不明、不正、または不足しているため、NFS CSI ドライバーが StorageClass を拒否しました。
explanation:
  en: >-
    The driver takes server, share, subDir, mountPermissions and onDelete. Parameters of other NFS
    provisioners, such as path or archiveOnDelete, are rejected, and older versions accept fewer.
  ja: ドライバーが受け付けるのは server、share、subDir、mountPermissions、onDelete です。path や archiveOnDelete など他の NFS プロビジョナーのパラメーターは拒否され、古いバージョンでは使えるものがさらに限られます。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Look for the parameter that the error names.
  ja: エラーにあるパラメーターを確認します。
fix:
  en: >-
    Recreate the StorageClass, because its parameters cannot be edited. Only these two are required.
  ja: parameters は変更できないため、StorageClass を再作成します。必須のパラメーターは次の 2 つだけです。
  yaml: |
    # StorageClass
    parameters:
      server: NFS_SERVER
      share: EXPORT_PATH
risk:
  en: Save the StorageClass's manifest before you delete it. Existing volumes are not affected.
  ja: StorageClass を削除する前に、マニフェストを保存してください。既存のボリュームには影響しません。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/pkg/nfs/controllerserver.go
  - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/docs/driver-parameters.md
examples:
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = InvalidArgument desc =
    invalid parameter "path" in storage class
near_misses:
  - >-
    failed to provision volume with StorageClass "smb": invalid parameter "path" in storage class
