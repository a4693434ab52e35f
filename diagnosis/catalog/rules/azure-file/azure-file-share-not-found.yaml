title: 'mount //….file.core.windows.net/… mount error(2): No such file or directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(2)'
context:
  - 'file.core.windows.net'
  - 'file.core.chinacloudapi.cn'
  - 'file.core.usgovcloudapi.net'
  - 'file.csi.azure.com'
  - 'kubernetes.io~azure-file'
  - 'kubernetes.io/azure-file'
  - 'azurefile'
  - 'aka.ms/filemounterror'
overrides:
  - smb-share-not-found
summary:
  en: >-
    The Azure Files mount failed, likely because the share does not exist or the node is not allowed
    to reach the storage account.
  ja: Azure Files のマウントに失敗しました。共有が存在しないか、ノードからストレージアカウントへの接続が許可されていない可能性があります。
explanation:
  en: >-
    The share may have been deleted, or the volume's shareName may be wrong (share names are always
    lowercase). The same error occurs when the account's firewall or a network security group blocks
    the nodes' subnet, and on FIPS-enabled nodes, which cannot mount SMB shares.
  ja: 共有が削除されたか、shareName が誤っています。共有名は小文字です。アカウントのファイアウォールやネットワークセキュリティグループがノードのサブネットを遮断している場合や、FIPS が有効なノードでも同じエラーになります。
confirm:
  command: az storage share-rm list --storage-account STORAGE_ACCOUNT --include-deleted -o table
  en: >-
    Check whether the share is missing or soft-deleted. Replace STORAGE_ACCOUNT with the account
    name from the mount source, which has the form //STORAGE_ACCOUNT.file.core.windows.net/SHARE.
  ja: 共有が存在しないか、論理削除されていないかを確認します。STORAGE_ACCOUNT は、マウント元(//STORAGE_ACCOUNT.file.core.windows.net/SHARE の形式)にあるアカウント名です。
fix:
  en: >-
    If the share is missing, correct the volume's shareName or undelete the share. Create a new
    share only if there is no data to recover. If the share exists, allow the nodes' subnet in the
    account's firewall with a Microsoft.Storage service endpoint, and open TCP port 445. On
    FIPS-enabled nodes, use an NFS share (protocol: nfs) instead.
  ja: >-
    共有がなければ、ボリュームの shareName を修正するか、削除した共有を復元します。新しい共有を作成するのは、復旧するデータがない場合に限ります。共有が存在する場合は、Microsoft.Storage サービスエンドポイントを使ってアカウントのファイアウォールでノードのサブネットを許可し、TCP 445 を開きます。FIPS が有効なノードでは、NFS の共有(protocol: nfs)を使います。
risk:
  en: >-
    Correcting the share name in a PV requires recreating the PV. Before you delete the PV or its
    PVC, set persistentVolumeReclaimPolicy to Retain, or the data can be deleted.
  ja: PV の共有名を修正するには、PV の再作成が必要です。PV や PVC を削除する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/546
  - https://github.com/Azure/AKS/issues/2611
  - https://github.com/MicrosoftDocs/azure-docs/issues/72236
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/949
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
    volume(rg#acct#share#) mount //acct.file.core.windows.net/share on
    /var/lib/kubelet/plugins/globalmount failed with mount failed: exit status 32 Output: mount
    error(2): No such file or directory
near_misses:
  - >-
    mount -t cifs //nas/share: mount error(2): No such file or directory
