operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Module rbd not found'
  - 'could not insert ''rbd'''
  - 'failed to load rbd kernel module'
  - 'Module ceph not found'
  - 'could not insert ''ceph'''
  - 'occurred while running modprobe args: [rbd]'
  - 'occurred while running modprobe args: [ceph]'
  - 'ceph filesystem not supported by the system'
summary:
  en: >-
    The rbd or ceph kernel module cannot be loaded, likely because the node's kernel lacks it or the
    plugin cannot read it.
  ja: rbd または ceph カーネルモジュールをロードできません。ノードのカーネルに含まれていないか、プラグインが読み取れない可能性があります。
explanation:
  en: >-
    Ceph volumes use the node's kernel client. Some kernels ship without the module, as on
    Container-Optimized OS and some single-board computers. If the node does have the module, the
    modprobe in the plugin's container may be unable to read it because it is compressed.
  ja: Ceph のボリュームはノードのカーネルクライアントを使います。Container-Optimized OS や一部のシングルボードコンピューターのように、モジュールを含まないカーネルがあります。ノードにモジュールがある場合は、圧縮されているためにプラグインのコンテナの modprobe が読めない可能性があります。
confirm:
  command: lsmod | grep -E 'rbd|ceph'
  en: >-
    On the pod's node, check whether the module in the message is loaded. The command lists it only
    if it is.
  ja: Pod のノードで実行します。メッセージにあるモジュールが表示されません。
fix:
  en: >-
    On every node, run modprobe rbd for RBD or modprobe ceph for CephFS, and list the module in
    /etc/modules-load.d. If the module is not found, install the kernel's extra modules package or
    use a node image that includes it. If it loads on the node but not from the plugin, upgrading
    Ceph CSI can also help.
  ja: すべてのノードで modprobe rbd(CephFS では modprobe ceph)を実行し、/etc/modules-load.d に登録する。見つからない場合は、カーネルの追加モジュールのパッケージをインストールするか、モジュールを含むノードイメージを使います。ノードではロードできてプラグインからはできない場合は、Ceph CSI の更新で解消することもあります。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/rook/rook/issues/1677
  - https://github.com/rook/rook/issues/1110
  - https://github.com/canonical/microk8s/issues/4362
examples:
  - >-
    modprobe failed (an error (exit status 1) occurred while running modprobe args: [rbd]):
    "modprobe: ERROR: could not insert 'rbd': Exec format error"
  - >-
    modprobe: FATAL: Module rbd not found in directory /lib/modules/5.10.110
near_misses:
  - >-
    nbd modprobe failed (an error (exit status 1) occurred while running modprobe args: [nbd]):
    "modprobe: ERROR: could not insert 'nbd': Exec format error"
