title: 'initdb: could not change permissions of directory "…": Operation not permitted'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'could not change permissions of *Operation not permitted'
  - 'chmod: changing permissions of*Operation not permitted'
  - 'chown: changing ownership of*Operation not permitted'
  - 'data directory*has wrong ownership'
  - 'data directory*has invalid permissions'
context:
  - 'file.core.windows.net'
  - 'file.core.chinacloudapi.cn'
  - 'file.core.usgovcloudapi.net'
  - 'file.csi.azure.com'
  - 'kubernetes.io~azure-file'
  - 'kubernetes.io/azure-file'
  - 'aka.ms/filemounterror'
  - 'StorageClass: azurefile'
  - 'storageClassName: azurefile'
  - 'StorageClass=azurefile'
  - 'RWX azurefile'
  - 'RWO azurefile'
overrides:
  - container-chown-not-permitted
  - container-postgres-wrong-ownership
summary:
  en: >-
    The application cannot change file ownership or modes, likely because Azure Files over SMB sets
    them at mount time.
  ja: アプリケーションがファイルの所有者やモードを設定できません。SMB の Azure Files では、これらがマウント時に固定されることが原因の可能性があります。
explanation:
  en: >-
    On an SMB share, every file has the owner and mode from the mount options, so chmod and chown
    fail or do nothing. Databases such as PostgreSQL check both.
  ja: SMB 共有では、すべてのファイルの所有者とモードがマウントオプションで決まるため、chmod や chown は失敗するか効果がありません。PostgreSQL などのデータベースはその両方を検査します。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Compare uid, gid, dir_mode and file_mode in mountOptions with the container's user.
  ja: mountOptions の uid、gid、dir_mode、file_mode をコンテナのユーザーと比較します。
fix:
  en: >-
    In the PV's mountOptions, set the container's user and group, and the modes that it expects
    (0700 and 0600 for PostgreSQL).
  ja: PV の mountOptions に、コンテナのユーザーとグループ、および必要なモード(PostgreSQL では 0700 と 0600)を指定します。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - uid=UID
        - gid=GID
        - dir_mode=DIRECTORY_MODE
        - file_mode=FILE_MODE
then:
  - en: >-
      To remount the volume, stop all pods on the node that use it. For databases, prefer an Azure
      Disk.
    ja: ボリュームを再マウントするには、ノード上でそれを使うすべての Pod を停止します。データベースには Azure Disk をおすすめします。
    by_hand: [stop-pods]
risk:
  en: The new owner and modes apply to every pod that uses the PV.
  ja: 新しい所有者とモードは、その PV を使うすべての Pod に適用されます。
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
examples:
  - >-
    StorageClass: azurefile initdb: could not change permissions of directory
    "/var/lib/postgresql/data": Operation not permitted
near_misses:
  - >-
    initdb: could not change permissions of directory "/var/lib/postgresql/data": Operation not
    permitted
  - >-
    csi-azurefile-node-x7k2p 3/3 Running chmod: changing permissions of /data: Operation not
    permitted
