title: 'mkdir …/volume-subpaths/…: file exists'
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'mkdir */volume-subpaths/*: file exists'
  - 'bad superblock on /proc/*/fd/'
  - '/volume-subpaths/*move_mount() failed'
overrides:
  - kubelet-mount-disconnected
  - kubelet-subpath-source-replaced
  - filesystem-wrong-fs-type
summary:
  en: >-
    The kubelet cannot mount a subPath, likely because of a bug in the mount command of util-linux
    2.41 on the node.
  ja: kubelet が subPath をマウントできません。ノードの util-linux 2.41 の mount コマンドの不具合が原因の可能性があります。
explanation:
  en: >-
    Version 2.41 mishandles the --no-canonicalize option that the kubelet uses, so subPath mounts
    fail after an OS update. The volume is not damaged. With another version, "file exists" usually
    means that the network or FUSE mount behind the subPath is stale.
  ja: バージョン 2.41 は kubelet が使う --no-canonicalize オプションを正しく扱えないため、OS の更新後に subPath のマウントが失敗します。ボリュームは壊れていません。他のバージョンでの「file exists」は、通常、subPath の元のネットワークマウントや FUSE マウントが無効になっていることを示します。
confirm:
  command: mount --version
  en: >-
    On the pod's node, check the util-linux version. Version 2.41 is affected unless the
    distribution patched it.
  ja: Pod のノードで実行します。ディストリビューションが修正していなければ、バージョン 2.41 は影響を受けます。
fix:
  en: >-
    Update util-linux to a fixed package or downgrade to 2.40.4, then recreate the pod. If the node
    does not have version 2.41, make sure that the storage server and node plugin are running, and
    recreate the pod.
  ja: util-linux を修正済みのパッケージに更新するか 2.40.4 に戻し、Pod を再作成します。他のバージョンでは、ストレージサーバーとノードプラグインが動いていることを確認してから Pod を再作成します。
  by_hand: [stop-pods]
risk:
  en: >-
    Recreating the pod discards its emptyDir data. The node needs util-linux to boot, so drain the
    node before changing that package, and uncordon it afterward.
  ja: Pod を再作成すると、emptyDir のデータは失われます。util-linux はノードの起動に必要なため、変更する前にノードをドレインし、変更後に uncordon してください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/130999
  - https://github.com/util-linux/util-linux/issues/3474
  - https://github.com/util-linux/util-linux/pull/3479
  - https://github.com/k0sproject/k0s/issues/5693
examples:
  - >-
    failed to generate spec: failed to mkdir
    "/var/lib/kubelet/pods/ed5b/volume-subpaths/config/demo/0": mkdir
    /var/lib/kubelet/pods/ed5b/volume-subpaths/config/demo/0: file exists
  - >-
    mount: /var/lib/kubelet/pods/47cc/volume-subpaths/pvc-cef7/app/0: wrong fs type, bad option, bad
    superblock on /proc/725/fd/279, missing codepage or helper program, or other error.
  - >-
    mount: /var/lib/kubelet/pods/d113/volume-subpaths/config/app/0: move_mount() failed: No such
    file or directory.
near_misses:
  - >-
    mkdir /var/lib/kubelet/pods/f3b8/volumes/kubernetes.io~csi/pvc-91da/mount: file exists
