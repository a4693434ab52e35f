title: 'failed to extract layer …: no space left on device'
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'failed to pull*no space left on device'
  - 'failed to extract layer*no space left on device'
  - 'failed to register layer*no space left on device'
  - '/containerd/*no space left on device'
  - '/var/lib/docker/*no space left on device'
  - '/var/lib/containers/*no space left on device'
  - '/var/log/pods/*no space left on device'
  - 'mkdir /var/lib/kubelet/pods/*no space left on device'
  - 'failed to garbage collect required amount of images'
  - 'FreeDiskSpaceFailed'
  - 'error creating overlay mount*no space left on device'
unless:
  - 'inotify'
  - 'cgroup'
  - 'kubernetes.io~'
  - 'failed to watch'
  - 'add watch'
  - 'directory watch'
  - 'fsnotify'
overrides:
  - container-volume-full
summary:
  en: >-
    The node has no room for images or containers, likely because its own disk is full or almost
    full.
  ja: イメージやコンテナを置く容量がノードにありません。ノード自身のディスクが満杯か、それに近い可能性があります。
explanation:
  en: >-
    Unpacking an image needs several times its download size. Above 85% usage, by default, the
    kubelet deletes unused images, but it cannot free images in use, hostPath or local-path data, or
    files outside Kubernetes. If only mounting fails and space is free, leaked mounts may have
    reached fs.mount-max.
  ja: イメージの展開には、ダウンロードサイズの数倍の容量が必要です。デフォルトでは使用率が 85% を超えると kubelet が未使用のイメージを削除しますが、使用中のイメージ、hostPath や local-path のデータ、Kubernetes 以外のファイルは解放できません。空きがあるのにマウントだけが失敗する場合は、残留したマウントが fs.mount-max に達している可能性があります。
confirm:
  command: df -h
  en: >-
    On the node, check the filesystems of the container runtime and the kubelet. If they have free
    space, check inodes with df -i.
  ja: ノードで実行し、コンテナランタイムと kubelet のファイルシステムを確認します。空きがあれば df -i も確認します。
fix:
  en: >-
    Enlarge the node's root filesystem, or mount a data disk at /var/lib/kubelet and
    /var/lib/containerd.
  ja: ノードのルートファイルシステムを拡張するか、/var/lib/kubelet と /var/lib/containerd にデータディスクをマウントします。
then:
  - en: To free space now, remove unused images on the node.
    ja: すぐに空きを作るには、ノードで未使用のイメージを削除します。
    command: crictl rmi --prune
risk:
  en: >-
    Drain the node before moving its directories. Prune only if every image, including pause, can be
    pulled again.
  ja: ディレクトリを移す前にノードをドレインしてください。イメージの削除は、pause を含むすべてを再取得できる場合に限ってください。
sources:
  - https://github.com/tektoncd/pipeline/issues/9052
  - https://github.com/tableau/tableau-server-in-kubernetes/issues/14
  - https://github.com/kubernetes/kubernetes/issues/3431
  - https://github.com/k3s-io/k3s/issues/888
  - https://github.com/kubernetes/website/blob/000467288703108f29268f8221eb193b705d9547/content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md
  - https://github.com/moby/moby/issues/45760
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    failed to pull and unpack image "registry.example.com/python:latest": failed to extract layer
    sha256:08e14ec5: write
    /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/631/fs/usr/lib/libicui18n.a:
    no space left on device
  - >-
    Image garbage collection failed multiple times in a row: failed to garbage collect required
    amount of images. Wanted to free 11104591052 bytes, but freed 0 bytes
  - >-
    failed to pull and unpack image "amazon/cloudwatch-agent:latest": no space left on device
near_misses:
  - >-
    Failed to pull image "app:1": pull access denied
  - >-
    Warning InvalidDiskCapacity kubelet invalid capacity 0 on image filesystem
