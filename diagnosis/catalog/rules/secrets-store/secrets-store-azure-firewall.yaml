title: Public network access is disabled and request is not from a trusted service
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'Client address is not authorized'
  - 'ForbiddenByFirewall'
  - 'ForbiddenByConnection'
  - 'Public network access is disabled and request is not from a trusted service'
context:
  - 'secrets store object'
  - 'secretproviderclass'
  - 'failed to get objectType'
  - 'failed to process mount request'
  - 'error making mount request'
  - 'failed to mount objects'
  - 'Failure getting secret values'
  - 'secrets-store.csi.k8s.io'
  - 'failed for volume "secrets-store'
summary:
  en: >-
    Azure Key Vault denied the secrets mount because its firewall does not allow the node's network.
  ja: Azure Key Vault がシークレットのマウントを拒否しました。ファイアウォールでノードのネットワークが許可されていません。
explanation:
  en: >-
    The provider connects from the node. If the vault has a private endpoint, the node usually
    resolves the public address because the private DNS zone is not linked to its virtual network.
  ja: プロバイダーはノードから接続します。プライベートエンドポイントがある場合は、プライベート DNS ゾーンがノードの仮想ネットワークにリンクされておらず、パブリックアドレスに解決されていることがよくあります。
confirm:
  command: nslookup VAULT_NAME.vault.azure.net
  en: >-
    On the pod's node, check how the vault's name resolves. A public address means that the private
    endpoint is not used. Replace VAULT_NAME with the vault in the message.
  ja: メッセージのキーコンテナーを指定し、Pod のノードで実行します。パブリックアドレスが返れば、プライベートエンドポイントは使われていません。
fix:
  en: >-
    Allow the nodes' subnet in the vault's firewall. For a private endpoint, link
    privatelink.vaultcore.azure.net to the nodes' virtual network, and peer the networks.
  ja: キーコンテナーのファイアウォールでノードのサブネットを許可します。プライベートエンドポイントの場合は、privatelink.vaultcore.azure.net をノードの仮想ネットワークにリンクし、ネットワークをピアリングします。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/08205d2f0073446a066ea7b01dc9815cd400fc58/support/azure/azure-kubernetes/extensions/troubleshoot-key-vault-csi-secrets-store-csi-driver.md
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: failed to mount objects, error: failed to get
    objectType:secret, objectName:db, objectVersion:: Status=403 Code="Forbidden" Message="Public
    network access is disabled and request is not from a trusted service nor via an approved private
    link." InnerError={"code":"ForbiddenByConnection"}
near_misses:
  - >-
    Azure.RequestFailedException: Client address is not authorized and caller is not a trusted
    service
