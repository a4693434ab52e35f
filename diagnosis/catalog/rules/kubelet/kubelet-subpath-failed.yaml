title: failed to prepare subPath for volumeMount
operation: start-container
persistence: unknown
confidence: generic
patterns:
  - 'failed to prepare subPath for volumeMount'
  - 'failed to create subPath directory for volumeMount'
summary:
  en: >-
    The kubelet could not set up a subPath, likely because the volume is not writable by root or its
    mount has gone stale.
  ja: kubelet が subPath を準備できませんでした。root がボリュームに書き込めないか、マウントが無効になっている可能性があります。
explanation:
  en: >-
    The kubelet creates a missing subPath as root and bind-mounts it. This fails on a read-only,
    full or root-squashed volume, on a broken NFS or FUSE mount, and on a symlink that points
    outside the volume. The event omits the underlying error.
  ja: kubelet は、subPath がなければ root として作成し、バインドマウントします。読み取り専用、容量不足、root_squash のボリューム、切断された NFS や FUSE のマウント、ボリュームの外を指すシンボリックリンクでは失敗します。元のエラーはイベントには含まれません。
confirm:
  command: journalctl -u kubelet --no-pager | grep -i subpath | tail -n 20
  en: On the pod's node, look for the underlying error in the kubelet log.
  ja: Pod のノードで実行し、元のエラーを確認します。
fix:
  en: >-
    For a permission or read-only error, create the directory on the volume in advance with suitable
    permissions. For a stale mount, recreate the pod so that the volume is mounted again.
  ja: 権限や読み取り専用のエラーなら、適切な権限のディレクトリをボリューム上にあらかじめ作成します。マウントが無効になっているなら、Pod を再作成してマウントし直します。
  by_hand: [stop-pods]
risk:
  en: Recreating the pod discards its emptyDir data.
  ja: Pod を再作成すると、emptyDir のデータは失われます。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/volume/util/subpath/subpath_linux.go
  - https://github.com/kubernetes/kubernetes/issues/105431
  - https://github.com/kubernetes/kubernetes/issues/61178
examples:
  - >-
    Error: failed to prepare subPath for volumeMount "data" of container "app"
near_misses:
  - >-
    /etc/app/app.conf from config (rw,path="app.conf")
