title: 'changing ownership of ''/var/lib/ceph/…'': Permission denied'
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'changing ownership of ''/var/lib/ceph/*'': Permission denied'
  - 'error opening mon data directory at ''*'': (13) Permission denied'
  - 'Permission denied: ''/var/lib/ceph/'
  - 'mkdir /var/lib/rook/*: permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    A Rook Ceph pod cannot write to its host directory, likely because SELinux blocks unprivileged
    pods from hostPath volumes.
  ja: Rook の Ceph Pod がホストのディレクトリに書き込めません。SELinux が非特権 Pod の hostPath へのアクセスを拒否している可能性があります。
explanation:
  en: >-
    Monitors and other daemons keep their data under dataDirHostPath. On OpenShift and other hosts
    that enforce SELinux, even root in an unprivileged container cannot write there.
  ja: モニターなどのデーモンは dataDirHostPath の下にデータを置きます。OpenShift など SELinux が有効なホストでは、非特権コンテナは root であってもそこに書き込めません。
confirm:
  command: getenforce
  en: >-
    On the pod's node, check whether SELinux is enforcing. If the command does not print Enforcing,
    check the directory's owner instead.
  ja: Pod のノードで実行します。Enforcing と表示されない場合は、ディレクトリの所有者を確認します。
fix:
  en: >-
    Set this in the Rook operator's chart, or ROOK_HOSTPATH_REQUIRES_PRIVILEGED in its manifest. If
    SELinux is not enforcing, correct the directory's owner instead.
  ja: Rook Operator のチャートで次の値を設定するか、マニフェストで ROOK_HOSTPATH_REQUIRES_PRIVILEGED を設定します。SELinux が enforcing でない場合は、代わりにディレクトリの所有者を修正します。
  yaml: |
    # values.yaml
    hostpathRequiresPrivileged: true
risk:
  en: Enabling privileged mode restarts the Ceph pods and gives them full access to their nodes.
  ja: 特権モードを有効にすると、Ceph の Pod は再起動し、ノードに完全にアクセスできるようになります。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/ceph-openshift.md
  - https://github.com/rook/rook/issues/3485
  - https://github.com/rook/rook/issues/3371
  - https://github.com/rook/rook/issues/5031
  - https://github.com/rook/rook/issues/1911
examples:
  - >-
    chown: changing ownership of '/var/lib/ceph/mon/ceph-a': Permission denied
  - >-
    ceph-mon: error opening mon data directory at '/var/lib/ceph/mon/ceph-a': (13) Permission denied
  - >-
    OSError: [Errno 13] Permission denied: '/var/lib/ceph/crash'
  - >-
    failed to generate mon config files. failed to create keyring directory for
    /var/lib/rook/rook-ceph-mon0/keyring: mkdir /var/lib/rook/rook-ceph-mon0: permission denied
near_misses:
  - >-
    chown: changing ownership of '/var/lib/mysql': Permission denied
