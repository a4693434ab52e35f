title: 'mount error(22): Invalid argument'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error(22)'
  - 'cifs_mount failed w/return code = -22'
summary:
  en: The SMB mount failed, likely because the node's kernel rejects one of the mount options.
  ja: SMB のマウントに失敗しました。ノードのカーネルがマウントオプションのいずれかを拒否している可能性があります。
explanation:
  en: >-
    An option is misspelled or unknown to this kernel, or vers specifies an SMB version that the
    kernel disables. A malformed source, a missing username, or a comma or newline in the
    credentials can also corrupt the options.
  ja: オプションに誤記があるか、カーネルが対応していないか、vers にカーネルで無効なバージョンが指定されています。source の形式の誤り、ユーザー名の指定漏れ、認証情報に含まれるカンマや改行が原因になることもあります。
confirm:
  command: dmesg -T | grep -i cifs
  en: On the pod's node, check the kernel log for the name of the rejected option.
  ja: Pod のノードで実行します。カーネルが拒否したオプションが表示されます。
fix:
  en: >-
    Correct the rejected option in the PV's mountOptions and in the StorageClass. Check that source
    has the form //server/share and that the Secret has a username and password without trailing
    newlines. If the password contains a comma, upgrade the driver or change the password.
  ja: PV の mountOptions と StorageClass で該当するオプションを修正します。source が //server/share の形式で、Secret に username と password があることも確認します。値の末尾の改行は取り除きます。パスワードにカンマがある場合は、ドライバーをアップグレードするか、パスワードを変更します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/248
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/558
examples:
  - >-
    MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
    volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount" failed
    with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777 Output: mount
    error(22): Invalid argument
near_misses:
  - >-
    mount error(2): No such file or directory
