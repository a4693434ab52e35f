title: 'failed to encrypt device /dev/longhorn/… with LUKS: failed to run cryptsetup'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to encrypt device /dev/longhorn/'
  - 'failed to run cryptsetup args*/dev/longhorn/'
  - 'failed to execute cryptsetup: No such file or directory'
  - 'missing passphrase for encrypted volume'
context:
  - 'longhorn'
  - 'missing passphrase for encrypted volume'
summary:
  en: >-
    Longhorn cannot set up the encrypted volume, likely because the node lacks a working cryptsetup
    or the passphrase is missing.
  ja: Longhorn が暗号化ボリュームを準備できません。ノードに動作する cryptsetup がないか、パスフレーズがない可能性があります。
explanation:
  en: >-
    Longhorn runs the host's cryptsetup, so installing it in the plugin's container does not help.
    Exit status 127 means that cryptsetup was not found. Other statuses can mean a missing dm_crypt
    module, a changed passphrase, or a Longhorn bug on that operating system. If the message says
    "missing passphrase", the driver received no Secret with CRYPTO_KEY_VALUE.
  ja: Longhorn はホストの cryptsetup を実行するため、プラグインのコンテナにインストールしても効果はありません。終了ステータス 127 は、コマンドが見つからないことを示します。それ以外では、dm_crypt モジュールの不足、パスフレーズの変更、その OS での Longhorn の不具合が考えられます。「missing passphrase」は、CRYPTO_KEY_VALUE を持つ Secret がドライバーに渡っていないことを示します。
confirm:
  command: command -v cryptsetup
  en: On the pod's node, check whether cryptsetup is installed. No output means that it is missing.
  ja: Pod のノードで実行します。何も出力されなければ、インストールされていません。
fix:
  en: >-
    Install cryptsetup and load dm_crypt on every node. If both are present, check that the Secret
    still has the original CRYPTO_KEY_VALUE, and upgrade Longhorn. The StorageClass must refer to
    the Secret with csi.storage.k8s.io/node-stage-secret-name and
    csi.storage.k8s.io/node-stage-secret-namespace. A static PV must refer to it with
    nodeStageSecretRef.
  ja: すべてのノードに cryptsetup をインストールし、dm_crypt をロードします。どちらもある場合は、Secret の CRYPTO_KEY_VALUE が元のままであることを確認し、Longhorn をアップグレードします。StorageClass では csi.storage.k8s.io/node-stage-secret-name と csi.storage.k8s.io/node-stage-secret-namespace で、静的な PV では nodeStageSecretRef で Secret を参照する必要があります。
risk:
  en: >-
    Do not overwrite the encryption Secret, because existing data is unreadable without its original
    passphrase. Back up volumes before upgrading Longhorn.
  ja: 元のパスフレーズがないと既存のデータは読めません。Secret は上書きせず、アップグレードの前にボリュームをバックアップしてください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/5449
  - https://github.com/longhorn/longhorn/issues/7033
  - https://github.com/longhorn/longhorn/issues/9002
  - https://github.com/longhorn/longhorn/issues/5944
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/node_server.go
examples:
  - >-
    rpc error: code = Internal desc = failed to encrypt device /dev/longhorn/pvc-fed6 with LUKS:
    failed to run cryptsetup args: [-q luksFormat --type luks2 --hash sha256 /dev/longhorn/pvc-fed6
    -d /dev/stdin] output: error: exit status 127
  - >-
    rpc error: code = Internal desc = failed to run cryptsetup args: [luksOpen
    /dev/longhorn/pvc-42a5 pvc-42a5 -d /dev/stdin] output: error: exit status 1
  - >-
    rpc error: code = InvalidArgument desc = missing passphrase for encrypted volume pvc-1f0c
near_misses:
  - >-
    Encrypting device /dev/longhorn/pvc-fed6 with LUKS
