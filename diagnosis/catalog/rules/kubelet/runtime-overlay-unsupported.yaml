title: '"overlayfs" snapshotter cannot be enabled for'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - '"overlayfs" snapshotter cannot be enabled for'
  - 'failed to mount rootfs component*overlay*invalid argument'
  - 'overlayfs: filesystem on*not supported as upperdir'
  - 'overlayfs: upper fs missing required features'
summary:
  en: >-
    containerd cannot use overlayfs, likely because its data directory is on NFS, ZFS or another
    overlay.
  ja: containerd が overlayfs を使えません。データディレクトリが NFS、ZFS、別のオーバーレイ上にある可能性があります。
explanation:
  en: >-
    Container root filesystems need a backing filesystem that supports overlayfs. Network-booted
    nodes, nodes that run in a container or LXC, and older ZFS versions often lack one.
  ja: コンテナのルートファイルシステムには、overlayfs に対応したファイルシステムが必要です。ネットワークブートのノード、コンテナや LXC 内のノード、古い ZFS では、対応していないことがよくあります。
confirm:
  command: findmnt -T DIRECTORY
  en: >-
    On the node, check the filesystem type (FSTYPE) of containerd's directory. Use the directory in
    the error (DIRECTORY).
  ja: ノードで、エラーのディレクトリを指定して実行し、FSTYPE を確認します。
fix:
  en: >-
    Put containerd's directory (/var/lib/rancher/k3s/agent/containerd on k3s) on ext4 or XFS.
    Alternatively, start k3s with --snapshotter=fuse-overlayfs or --snapshotter=native.
  ja: containerd のディレクトリ(k3s では /var/lib/rancher/k3s/agent/containerd)を ext4 か XFS に置きます。または、k3s を --snapshotter=fuse-overlayfs か --snapshotter=native で起動します。
values:
  DIRECTORY: 'snapshotter cannot be enabled for "*"'
risk:
  en: >-
    Moving containerd's directory or changing the snapshotter restarts the node's pods, and their
    images are pulled again. The native snapshotter uses much more disk space.
  ja: containerd のディレクトリやスナップショッターを変更すると、ノードの Pod が再起動し、イメージが再取得されます。native スナップショッターはディスクを大幅に多く使います。
sources:
  - https://github.com/k3s-io/k3s/issues/3266
  - https://github.com/k3s-io/k3s/issues/66
  - https://github.com/k3s-io/k3s/issues/10512
  - https://github.com/k3s-io/k3s/issues/2755
  - https://github.com/containerd/containerd/issues/5464
  - https://github.com/canonical/microk8s/issues/1956
examples:
  - >-
    Failed to retrieve agent config: "overlayfs" snapshotter cannot be enabled for
    "/var/lib/rancher/k3s/agent/containerd", try using "fuse-overlayfs" or "native": failed to mount
    overlay: invalid argument
near_misses:
  - >-
    loading plugin "io.containerd.snapshotter.v1.overlayfs"...
