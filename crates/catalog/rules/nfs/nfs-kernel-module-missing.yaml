operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount.nfs: No such device'
  - 'mount.nfs4: No such device'
summary:
  en: >-
    The NFS mount failed, likely because the node's kernel cannot load the nfs module.
  ja: NFS のマウントに失敗しました。ノードのカーネルが nfs モジュールを読み込めない可能性があります。
explanation:
  en: >-
    mount.nfs reports "No such device" when the kernel does not support the NFS filesystem type.
    Minimal kernels may not include the module. After a kernel upgrade, the modules of the running
    kernel may also have been removed.
  ja: カーネルが NFS のファイルシステムタイプに対応していないと、mount.nfs は「No such device」を報告します。最小構成のカーネルには、このモジュールがないことがあります。カーネルのアップグレード後に、実行中のカーネルのモジュールが削除されている場合もあります。
confirm:
  command: grep -w -e nfs -e nfs4 /proc/filesystems
  en: >-
    On the pod's node, check whether the kernel supports NFS. No output means that the module is not
    loaded.
  ja: Pod のノードで、カーネルが NFS に対応しているか確認します。何も出力されなければ、モジュールは読み込まれていません。
fix:
  en: >-
    As root on the node, run modprobe nfs. If the module is not found, install the modules of the
    running kernel, or use a node image whose kernel supports NFS.
  ja: ノードで root として modprobe nfs を実行する。モジュールが見つからない場合は、実行中のカーネルのモジュールをインストールするか、カーネルが NFS に対応したノードイメージを使います。
lesson: volumes
sources:
  - https://github.com/ehough/docker-nfs-server/issues/1
  - https://askubuntu.com/questions/1316629/wsl2-mounting-nfs-mount-nfs-no-such-device
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: No such device
near_misses:
  - >-
    mount error(19): No such device
