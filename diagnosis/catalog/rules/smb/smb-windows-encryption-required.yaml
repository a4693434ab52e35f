title: 'New-SmbGlobalMapping : Network access is denied'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'New-SmbGlobalMapping : Network access is denied'
  - 'Windows System Error 65,New-SmbGlobalMapping'
summary:
  en: >-
    The SMB mount failed on a Windows node, likely because the server does not offer SMB encryption.
  ja: Windows ノードで SMB のマウントに失敗しました。サーバーが SMB の暗号化に対応していない可能性があります。
explanation:
  en: >-
    On Windows, the driver maps the share with -RequirePrivacy, which demands SMB 3 encryption.
    Linux nodes do not require it, so they can mount the same share with the same credentials.
  ja: Windows では、ドライバーは SMB 3 の暗号化を必須にする -RequirePrivacy を付けて共有をマッピングします。Linux ノードでは必須でないため、同じ認証情報で同じ共有をマウントできます。
confirm:
  command: smbclient -L SERVER -U USER --client-protection=encrypt
  en: >-
    On a Linux host, check whether the server supports encryption. If the command fails only with
    --client-protection=encrypt, it does not. Replace SERVER and USER with the share's server and
    user.
  ja: SERVER と USER を共有のものに置き換え、Linux ホストで実行します。最後のオプションを付けたときだけ失敗すれば、これが原因です。
fix:
  en: >-
    Enable SMB 3 and encryption on the server. Make encryption mandatory only if every client
    supports it.
  ja: サーバーで SMB 3 を有効にし、暗号化を利用できるようにします。必須にするのは、すべてのクライアントが対応している場合だけにします。
risk:
  en: Making encryption mandatory locks out clients that do not support it.
  ja: 暗号化を必須にすると、対応していないクライアントは接続できなくなります。
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/655
  - https://github.com/kubernetes-csi/csi-proxy/issues/311
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c6968057eeab711c5913fa6c26295759b6ceb3/pkg/os/smb/smb.go
examples:
  - >-
    NewSmbGlobalMapping failed. output: "New-SmbGlobalMapping : Network access is denied.
near_misses:
  - >-
    New-SmbGlobalMapping : Access is denied.
