title: MountVolume.SetUp failed for volume … permission denied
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
    The driver was denied access to a path, likely because it is not privileged, or because SELinux
    or file permissions block it.
  ja: ドライバーがパスへのアクセスを拒否されました。特権がないか、SELinux やファイルの権限で拒否されている可能性があります。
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
    As root on the node, check the audit log for denials. An entry for the driver means that SELinux
    or AppArmor is blocking it.
  ja: ノードで root として実行し、監査ログに拒否の記録があるか確認します。ドライバーの記録があれば、SELinux か AppArmor に拒否されています。
fix:
  en: >-
    If the audit log shows a denial, correct the path's SELinux label or the policy. Otherwise, make
    sure that the node plugin has privileged: true in its securityContext, and that Pod Security or
    the OpenShift SCC allows this. If the plugin is already privileged, check the path's owner, and
    give the driver's user write access on the storage server.
  ja: >-
    監査ログに拒否の記録がある場合は、パスの SELinux ラベルかポリシーを修正してください。ない場合は、ノードプラグインの securityContext に privileged: true があり、Pod Security や OpenShift の SCC で許可されていることを確認します。すでに特権がある場合は、パスの所有者を確認し、ストレージサーバーでドライバーのユーザーに書き込み権限を与えます。
risk:
  en: >-
    A privileged container has full access to the node, so allow privileged mode only for the
    driver.
  ja: 特権コンテナはノード全体にアクセスできるため、特権モードはドライバーだけに許可してください。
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
