title: 'mount //….file.core.windows.net/… mount error(13): Permission denied'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(13)'
  - 'New-SmbGlobalMapping*access is denied'
context:
  - 'file.core.windows.net'
  - 'file.core.chinacloudapi.cn'
  - 'file.core.usgovcloudapi.net'
  - 'file.csi.azure.com'
  - 'kubernetes.io~azure-file'
  - 'kubernetes.io/azure-file'
  - 'azurefile'
  - 'aka.ms/filemounterror'
unless:
  - 'Network access is denied'
overrides:
  - smb-permission-denied
summary:
  en: >-
    Azure Files denied the mount, likely because the account key in the Secret is wrong or the
    account's firewall blocks the node.
  ja: Azure Files がマウントを拒否しました。Secret のアカウントキーが誤っているか、アカウントのファイアウォールがノードを遮断している可能性があります。
explanation:
  en: >-
    The Secret is not updated when the key is rotated. The same error occurs if the nodes' subnet is
    not allowed, if a private endpoint's name resolves to the public address, or if the account
    disables shared keys, NTLMv2 or the node's SMB cipher.
  ja: キーをローテーションしても Secret は更新されません。ノードのサブネットが許可されていない場合、プライベートエンドポイントの名前がパブリックアドレスに解決される場合、アカウントで共有キー、NTLMv2、ノードが使う SMB 暗号が無効な場合も同じエラーになります。
confirm:
  command: az storage account show -n STORAGE_ACCOUNT --query '[publicNetworkAccess,networkRuleSet,allowSharedKeyAccess,enableHttpsTrafficOnly]'
  en: >-
    Check whether the network rules allow the nodes' subnet and shared key access is enabled. If so,
    the key is probably wrong. Replace STORAGE_ACCOUNT with the account in the message.
  ja: メッセージのアカウントを指定します。ネットワークルールでノードのサブネットが許可され、共有キーも無効でなければ、キーを疑います。
fix:
  en: >-
    Put the account's current key in the volume's Secret. If the key was already correct, allow the
    nodes' subnet in the account's firewall.
  ja: ボリュームの Secret に、アカウントの現在のキーを設定します。キーが正しかった場合は、アカウントのファイアウォールでノードのサブネットを許可します。
  command: kubectl patch secret SECRET_NAME -n SECRET_NAMESPACE -p '{"stringData":{"azurestorageaccountkey":"ACCOUNT_KEY"}}'
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azurefile-issues.md
  - https://github.com/MicrosoftDocs/SupportArticles-docs/pull/773
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1737
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
    volume(rg#acct#share#) mount //acct.file.core.windows.net/share on
    /var/lib/kubelet/plugins/globalmount failed with mount failed: exit status 32 Output: mount
    error(13): Permission denied
near_misses:
  - >-
    mount -t cifs //nas/share: mount error(13): Permission denied
