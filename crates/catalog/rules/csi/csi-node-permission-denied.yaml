operation: any-driver-call
persistence: permanent
confidence: generic
patterns:
  - 'permission denied'
  - 'failed: permission denied'
  - 'operation not permitted'
  - 'must be superuser'
  - 'Access is denied'
unless:
  - 'mount error'
  - 'rados'
  - 'rbd:'
  - 'publickey'
  - 'Code: 403'
  - '403 Forbidden'
  - 'Error 403'
  - 'applyFSGroup'
  - 'subPath'
  - 'SmbGlobalMapping'
  - 'iscsiadm'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - nfs-provision-timeout
summary:
  en: >-
    The driver was denied access to a file or mount, likely because it is unprivileged, or SELinux
    or the share's permissions block it.
  ja: ドライバーがファイルやマウントへのアクセスを拒否されました。特権がないか、SELinux や共有の権限で拒否されている可能性があります。
explanation:
  en: >-
    A node plugin must run as root in a privileged container to mount volumes. SELinux or AppArmor
    can still deny access. On a share, even root can be denied because of root_squash, the
    directory's owner or an expired mount session. The driver's account on the storage server may
    also lack permissions.
  ja: ノードプラグインがボリュームをマウントするには、特権コンテナで root として動く必要があります。その場合も、SELinux や AppArmor に拒否されることがあります。共有では、root_squash、ディレクトリの所有者、マウントのセッション切れによって root でも拒否されます。ストレージサーバー上のドライバーのアカウントに権限がない場合もあります。
confirm:
  command: grep denied /var/log/audit/audit.log
  en: >-
    As root on the node, check the audit log for denials. If there are none, check the plugin's
    securityContext and the path's owner.
  ja: ノードで root として実行します。拒否の記録がなければ、プラグインの securityContext とパスの所有者を確認します。
fix:
  en: >-
    If the node plugin is not privileged, set privileged: true in its securityContext, and allow
    privileged mode in Pod Security or the OpenShift SCC. If SELinux denies access, correct the
    path's label or the policy. If the share or storage server denies access, give the driver's user
    write access there.
  ja: >-
    ノードプラグインに特権がない場合は、securityContext に privileged: true を設定し、Pod Security や OpenShift の SCC で特権モードを許可する。SELinux に拒否されている場合は、パスのラベルかポリシーを修正します。共有やストレージサーバーに拒否されている場合は、ドライバーのユーザーに書き込み権限を与えます。
risk:
  en: >-
    A privileged container has full access to the node, so allow privileged mode only for the
    driver. Editing the node plugin's DaemonSet restarts its pods, which breaks existing mounts if
    the driver uses FUSE.
  ja: 特権コンテナはノードのすべてにアクセスできるため、ドライバーだけに許可してください。FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/9051
  - https://github.com/rook/rook/issues/9771
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/selinux-and-longhorn.md
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = mkdir
    /mnt/pool/pvc-3f1a: permission denied
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = PermissionDenied desc = mount
    to target path failed: permission denied
near_misses:
  - >-
    open /data/db: permission denied
