title: failed to mount smb server
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to mount smb server'
overrides:
  - csi-provision-timeout
summary:
  en: >-
    The SMB volume could not be provisioned, likely because the controller has the wrong credentials
    or the wrong share address.
  ja: SMB のボリュームをプロビジョニングできません。コントローラーが使う認証情報か、共有の source が誤っている可能性があります。
explanation:
  en: >-
    The controller mounts the share to create a subdirectory. The mount error number gives the
    cause: wrong credentials (13), a missing share (2), a network problem (111, 113 or 115), an SMB
    version mismatch (95 or 112), an invalid option (22) or a missing cifs module (19).
  ja: コントローラーはサブディレクトリを作るために共有をマウントします。原因は mount error の番号でわかります。13 は認証情報、2 は共有が存在しない、111、113、115 はネットワーク、95 と 112 は SMB のバージョン、22 はオプション、19 は cifs モジュールの不足です。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Check the StorageClass's source, mount options and provisioner-secret parameters.
  ja: source、マウントオプション、provisioner-secret のパラメーターを確認します。
fix:
  en: >-
    Correct the provisioner Secret or the StorageClass according to the error number, and allow TCP
    port 445 from the controller's node to the server.
  ja: エラー番号に応じてプロビジョナー用の Secret または StorageClass を修正し、コントローラーのノードからサーバーへの TCP ポート 445 を許可します。
risk:
  en: >-
    Changing a StorageClass's parameters requires recreating the StorageClass. If you also recreate
    the PVC, do so only while it is Pending, because deleting a Bound PVC can delete its data.
  ja: StorageClass のパラメーターを変更するには、StorageClass の再作成が必要です。PVC も再作成する場合は、Pending のものだけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/pkg/smb/controllerserver.go
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/548
examples:
  - >-
    failed to provision volume with StorageClass "smb": rpc error: code = Internal desc = failed to
    mount smb server: rpc error: code = Internal desc = mount failed: exit status 32
  - >-
    failed to provision volume with StorageClass "smb": rpc error: code = Internal desc = failed to
    mount smb server: rpc error: code = Aborted desc = An operation with the given Volume ID
    files/share#pvc-5cf4# already exists
near_misses:
  - >-
    mount error(13): Permission denied
