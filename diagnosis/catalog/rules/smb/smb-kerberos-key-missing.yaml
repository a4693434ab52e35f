title: 'mount error(126): Required key not available'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(126)'
  - 'error in SessSetup = -126'
  - 'Directory for kerberos caches must exist'
  - 'Can''t find credUid in mount flags'
summary:
  en: The SMB mount failed, likely because the node cannot find a valid Kerberos ticket.
  ja: SMB のマウントに失敗しました。ノードが有効な Kerberos チケットを見つけられない可能性があります。
explanation:
  en: >-
    With sec=krb5, the kernel asks cifs.upcall on the node for the ticket of the cruid user. The
    ticket may have expired or be in another cache. DFS paths use the same helper, and fail this way
    if it is missing or SELinux blocks it.
  ja: sec=krb5 では、カーネルがノードの cifs.upcall に cruid のユーザーのチケットを要求します。チケットが期限切れか、別のキャッシュにあることが考えられます。DFS パスも同じヘルパーを使うため、ヘルパーがない場合や SELinux に拒否された場合は同様に失敗します。
confirm:
  command: journalctl -k | grep -i cifs
  en: On the pod's node, check the kernel log for Kerberos, SessSetup or DFS errors.
  ja: Pod のノードで実行し、Kerberos、SessSetup、DFS のエラーを探します。
fix:
  en: >-
    On every node, install cifs-utils and keyutils, create /var/lib/kubelet/kerberos, and set
    default_ccache_name in /etc/krb5.conf to FILE:/var/lib/kubelet/kerberos/krb5cc_%{uid}. Put a
    current ticket in the volume's Secret under the key krb5cc_UID, where UID is the user ID that
    you set in the cruid mount option.
  ja: すべてのノードに cifs-utils と keyutils をインストールし、/var/lib/kubelet/kerberos を作成して、/etc/krb5.conf の default_ccache_name を FILE:/var/lib/kubelet/kerberos/krb5cc_%{uid} にします。Secret のキー krb5cc_UID に有効なチケットを格納します。UID は、マウントオプション cruid に設定するユーザー ID です。
risk:
  en: >-
    Changing the default ticket cache (default_ccache_name in /etc/krb5.conf) affects every Kerberos
    client on the node.
  ja: デフォルトのチケットキャッシュ(/etc/krb5.conf の default_ccache_name)の変更は、ノード上のすべての Kerberos クライアントに影響します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/docs/driver-parameters.md
  - https://github.com/fedora-selinux/selinux-policy/issues/1630
  - https://github.com/NixOS/nixpkgs/issues/34638
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(126): Required key not available
near_misses:
  - >-
    mount error(2): No such file or directory
