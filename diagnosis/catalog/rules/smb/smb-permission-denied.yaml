title: 'mount error(13): Permission denied'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(13)'
  - 'mount error(127)'
  - 'mount error(128)'
  - 'cifs_mount failed w/return code = -13'
  - 'New-SmbGlobalMapping*access is denied'
  - 'New-SmbGlobalMapping : The user name or password is incorrect'
  - 'New-SmbGlobalMapping : A specified logon session does not exist'
  - 'Windows System Error 1312'
  - 'Status code returned 0xc000006d'
unless:
  - 'Network access is denied'
summary:
  en: >-
    The SMB server denied the mount, likely because the username, password or domain in the Secret
    is wrong.
  ja: SMB サーバーがマウントを拒否しました。Secret のユーザー名、パスワード、またはドメインが誤っている可能性があります。
explanation:
  en: >-
    Common causes are an outdated password, a missing domain, and a trailing newline that echo added
    before base64 encoding. Quotes around the domain are treated as part of its name. The account
    may also be locked or lack access to the share, or the server may require Kerberos or
    encryption. Kerberos needs the mount option sec=krb5, and encryption needs seal.
  ja: echo と base64 による末尾の改行、パスワードの変更、ドメインの指定漏れがよくある原因です。アカウントのロックや共有へのアクセス権の不足、サーバーが Kerberos や暗号化を要求していることも考えられます。ドメインを引用符で囲むと、引用符もそのまま渡されます。Kerberos にはマウントオプション sec=krb5 が、暗号化には seal が必要です。
confirm:
  command: dmesg -T | grep -i cifs
  en: >-
    On the pod's Linux node, check the kernel log. STATUS_LOGON_FAILURE means that the credentials
    are wrong. STATUS_ACCESS_DENIED points to share permissions or server policy.
  ja: Pod の Linux ノードで実行します。STATUS_LOGON_FAILURE は認証情報の誤り、STATUS_ACCESS_DENIED は共有のアクセス権かサーバーのポリシーを示します。
fix:
  en: >-
    Correct the credentials in the Secret that the PV or StorageClass names. A domain account also
    needs the key domain, or DOMAIN\user on Windows nodes.
  ja: PV または StorageClass が指定する Secret の認証情報を修正します。ドメインアカウントではキー domain も必要です。Windows ノードでは DOMAIN\user の形式にします。
  command: kubectl patch secret SECRET_NAME -n SECRET_NAMESPACE -p '{"stringData":{"username":"USERNAME","password":"PASSWORD"}}'
lesson: volumes
sources:
  - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
  - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/124504f42c788be6bb797a7bc30555ba0abd730e/support/azure/azure-storage/files/connectivity/files-troubleshoot-smb-connectivity.md
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/known-issues.md
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/520
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/915
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/852
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(13): Permission denied
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with NewSmbGlobalMapping failed. output: "New-SmbGlobalMapping : A specified logon session does
    not exist. It may already have been terminated."
  - >-
    failed to provision volume with StorageClass "smb": rpc error: code = Internal desc = failed to
    mount smb server: mount failed: exit status 32 Output: mount error(13): Permission denied
near_misses:
  - >-
    mount error(113): could not connect to 10.0.0.5
  - >-
    New-SmbGlobalMapping : The network path was not found.
