title: received error creating nfs share
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'received error creating nfs share'
  - 'received error creating smb share'
  - 'received error creating iscsi'
  - 'at Api.DatasetCreate'
  - 'extent name cannot exceed'
  - 'extent disk name cannot exceed'
  - 'csh is an unsupported shell'
  - 'desc = Error: Unmatched ''"'''
  - 'datasetPermissionsUser must be numeric'
  - 'desc = Error: cannot create ''*'': permission denied'
  - 'is not allowed to execute ''*/zfs '
unless:
  - 'Unauthorized'
  - 'out of space'
overrides:
  - csi-node-permission-denied
summary:
  en: >-
    democratic-csi cannot create the dataset or share, likely because its configuration does not
    match the TrueNAS system.
  ja: democratic-csi がデータセットや共有を作成できません。設定が TrueNAS のシステムに合っていない可能性があります。
explanation:
  en: >-
    The response usually names the rejected field. Common causes are a wrong pool or dataset, a
    space in its name, a name that is too long, an empty share setting, and a wrong portal or
    initiator group ID. If the message says "Unmatched", the SSH user's shell is csh.
  ja: 通常、応答に拒否されたフィールドが示されます。プールやデータセットの誤り、名前に含まれる空白、長すぎる名前、空の共有設定、ポータルやイニシエーターグループの ID の誤りがよくある原因です。Unmatched は、SSH ユーザーのシェルが csh であることを示します。
confirm:
  command: kubectl logs -n DRIVER_NAMESPACE DRIVER_POD -c csi-driver --tail=100
  en: >-
    Check the response body in the log's "handler error" line. Replace DRIVER_NAMESPACE and
    DRIVER_POD with the democratic-csi controller's namespace and pod.
  ja: democratic-csi のコントローラーの Pod を指定します。handler error の行にある応答の本文を確認します。
fix:
  en: >-
    Correct the rejected setting in the driver configuration and restart the controller. In
    datasetParentName, use an existing pool whose name has no spaces. Limit iSCSI names to 64
    characters, and zvol paths to 63 on TrueNAS CORE 12. Set the SSH user's shell to bash, zsh or
    sh. If that user is not root, give it passwordless sudo and set zfs.cli.sudoEnabled to true.
  ja: ドライバーの設定で該当する項目を修正し、コントローラーを再起動します。datasetParentName には空白を含まない既存のプールを指定し、iSCSI の名前は 64 文字以内(CORE 12 の zvol のパスは 63 文字以内)にします。SSH ユーザーのシェルは bash、zsh、sh のいずれかにします。root 以外のユーザーの場合に限り、パスワードなしの sudo と zfs.cli.sudoEnabled が必要です。
risk:
  en: >-
    Changing the driver's parent dataset (datasetParentName) prevents it from finding existing
    volumes. Enabling passwordless sudo for the driver's SSH user gives anyone with that user's key
    root access to the NAS.
  ja: datasetParentName を変更すると、ドライバーは既存のボリュームを見つけられなくなります。パスワードなしの sudo は、その SSH 鍵に NAS の root 権限を与えます。
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/182
  - https://github.com/democratic-csi/democratic-csi/issues/310
  - https://github.com/democratic-csi/democratic-csi/issues/317
  - https://github.com/democratic-csi/democratic-csi/issues/59
  - https://github.com/democratic-csi/democratic-csi/issues/142
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/freenas/api.js
  - https://github.com/democratic-csi/charts/issues/43
  - https://github.com/democratic-csi/democratic-csi/issues/79
  - https://github.com/democratic-csi/democratic-csi/issues/73
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = received
    error creating nfs share - code: 422 body: {"networks":[{"message":"null not
    allowed","errno":22}]}
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = Error:
    Unmatched '"'.
  - >-
    CreateVolume error: Error: {"message":""} at Api.DatasetCreate
    (/home/csi/app/src/driver/freenas/http/api.js:391:11)
  - >-
    GRPC error: rpc error: code = FailedPrecondition desc = BREAKING CHANGE since v1.5.3!
    datasetPermissionsUser must be numeric: k8s-nfs is invalid
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = Error:
    cannot create 'pool0/vols/demo/pvc-8127': permission denied
  - >-
    Error: Sorry, user root is not allowed to execute '/usr/local/sbin/zfs create -p x' as root on
    nas.example
near_misses:
  - >-
    new response - driver: FreeNASApiDriver method: Probe
