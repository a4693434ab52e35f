operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'does not support the following layers: [DRBD'
  - 'Could not load DRBD kernel modules'
  - 'Could not find the expexted *.ko'
  - 'could not insert module ./drbd'
  - 'SORRY, kernel makefile not found'
  - 'could not insert ''drbd'''
summary:
  en: >-
    LINSTOR cannot use the node, likely because the DRBD 9 kernel module could not be built or
    loaded there.
  ja: LINSTOR がノードを使用できません。そのノードで DRBD 9 のカーネルモジュールをビルドまたはロードできなかった可能性があります。
explanation:
  en: >-
    Piraeus compiles DRBD on each node, which needs the running kernel's headers and a loader image
    that matches the OS. Secure Boot rejects an unsigned module. The DRBD 8.4 module that
    distributions ship is not sufficient.
  ja: Piraeus は各ノードで DRBD をコンパイルするため、実行中のカーネルのヘッダーと、OS に合うローダーのイメージが必要です。Secure Boot は署名のないモジュールを拒否します。ディストリビューションに付属する DRBD 8.4 のモジュールでは動作しません。
confirm:
  command: cat /proc/drbd
  en: >-
    On the node, check that the DRBD version is 9. If it is not, read the satellite pod's
    drbd-module-loader log.
  ja: ノードで実行します。バージョン 9 が表示される必要があります。表示されなければ、サテライトの Pod の drbd-module-loader のログを確認します。
fix:
  en: >-
    Install linux-headers or kernel-devel for the running kernel, unload DRBD 8.4 if it is loaded,
    and restart the satellite pod. For a new kernel, update the loader image. If the log says "Key
    was rejected", sign the module and enroll the key. On Talos, add the drbd extension.
  ja: 実行中のカーネル用の linux-headers または kernel-devel をインストールし、DRBD 8.4 がロードされていればアンロードして、サテライトの Pod を再起動する。新しいカーネルではローダーのイメージを更新します。Key was rejected の場合はモジュールに署名して鍵を登録します。Talos では drbd 拡張を追加します。
risk:
  en: >-
    Unloading the DRBD module or rebooting the node interrupts the node's volumes. Drain the node
    first, and uncordon it afterward.
  ja: DRBD モジュールのアンロードやノードの再起動は、ノードのボリュームを中断します。先にノードをドレインし、作業後に uncordon してください。
sources:
  - https://github.com/piraeusdatastore/piraeus-operator/issues/134
  - https://github.com/piraeusdatastore/piraeus-operator/issues/289
  - https://github.com/piraeusdatastore/piraeus-operator/issues/858
  - https://github.com/piraeusdatastore/piraeus/issues/25
  - https://github.com/kvaps/kube-linstor/issues/14
  - https://github.com/piraeusdatastore/piraeus-operator/blob/0ef32285b13b0a3cd22e0a3b7a09f3becd9cb9ec/docs/how-to/secure-boot.md
  - https://github.com/LINBIT/drbd/issues/98
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc =
    CreateVolume failed for pvc-7757: Message: 'Satellite 'n2' does not support the following
    layers: [DRBD]'
  - >-
    Could not find the expexted *.ko, see stderr for more details
  - >-
    Could not load DRBD kernel modules
  - >-
    modprobe: ERROR: could not insert 'drbd': Key was rejected by service
near_misses:
  - >-
    DRBD version loaded: version: 9.2.8
