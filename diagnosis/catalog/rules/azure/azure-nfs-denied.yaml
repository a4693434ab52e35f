title: 'mount.nfs: access denied by server while mounting ….file.core.windows.net'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'access denied by server while mounting*.file.core.'
  - 'access denied by server while mounting*.blob.core.'
context:
  - '.file.core.'
  - '.blob.core.'
overrides:
  - nfs-access-denied
summary:
  en: >-
    Azure Storage denied the NFS mount, likely because the account does not allow the nodes' subnet
    or requires secure transfer.
  ja: Azure Storage が NFS のマウントを拒否しました。アカウントでノードのサブネットが許可されていないか、安全な転送が必須になっている可能性があります。
explanation:
  en: >-
    Azure Files and Blob Storage accept NFS clients only from allowed virtual networks or through a
    private endpoint. Azure Files also rejects unencrypted NFS while the "Secure transfer required"
    setting is on.
  ja: Azure Files と Blob Storage は、許可された仮想ネットワークかプライベートエンドポイントからの NFS 接続だけを受け付けます。Azure Files は、「安全な転送が必須」が有効だと暗号化されていない NFS も拒否します。
confirm:
  command: az storage account show -n STORAGE_ACCOUNT --query '[publicNetworkAccess,networkRuleSet,allowSharedKeyAccess,enableHttpsTrafficOnly]'
  en: >-
    Check whether the network rules list the nodes' subnet. The last value is true if secure
    transfer is required. Use the account in the message (STORAGE_ACCOUNT).
  ja: メッセージのアカウントを指定します。最後の値が true なら安全な転送が必須です。ノードのサブネットが含まれているかも確認します。
fix:
  en: >-
    Allow the nodes' subnet or add a private endpoint. For Azure Files, also set encryptInTransit:
    "true" on the volume (this requires a recent driver), or turn off "Secure transfer required".
  ja: >-
    ノードのサブネットを許可するか、プライベートエンドポイントを追加します。Azure Files ではさらに、新しいドライバーでボリュームに encryptInTransit: "true" を設定するか、「安全な転送が必須」を無効にします。
values:
  STORAGE_ACCOUNT: 'access denied by server while mounting *.'
risk:
  en: >-
    Allowing a subnet lets every host in it mount the data without a key. Turning off secure
    transfer allows unencrypted connections to the whole account.
  ja: 許可したサブネットのすべてのホストが、キーなしでデータをマウントできます。安全な転送を無効にすると、アカウント全体で暗号化されない接続が可能になります。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/5230
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/457
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/docs/driver-parameters.md
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0669150be50ea63169ec3dcc082e048b07be931f/support/azure/azure-kubernetes/storage/mounting-azure-blob-storage-container-fail.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = mount
    failed: exit status 32 Output: mount.nfs: access denied by server while mounting
    acct.file.core.windows.net:/acct/share
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = mount
    failed: exit status 32 Output: mount.nfs: access denied by server while mounting
    acct.blob.core.windows.net:/acct/data
near_misses:
  - >-
    mount.nfs: access denied by server while mounting 10.0.0.5:/export
