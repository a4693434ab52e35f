title: 'error mounting "…" to rootfs at "…": mkdir …: permission denied'
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - '/kubelet/*to rootfs*mkdir*permission denied'
  - 'container init caused "mkdir /*permission denied'
  - 'error during container init: mkdir /*permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    The runtime cannot create a mount point or working directory, likely because the path is in a
    volume that denies access to root.
  ja: ランタイムがマウントポイントや作業ディレクトリを作成できません。root のアクセスを拒否するボリュームの中にある可能性があります。
explanation:
  en: >-
    The runtime creates each mountPath and the workingDir as root, before it switches to the
    container's user. If the path is inside another volume, root needs access to that volume.
    SELinux or a user namespace can also deny access. So can an NFS export that squashes root.
  ja: ランタイムは、コンテナのユーザーに切り替える前に、各 mountPath と workingDir を root として作成します。別のボリュームの中では、root がそこにアクセスできる必要があります。SELinux やユーザー名前空間が拒否する場合もあります。root squash が有効な NFS のエクスポートも同様です。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: Check whether the path in the error lies under the mountPath of another volume.
  ja: エラー中のパスが、別のボリュームの mountPath の下にあるかを確認します。
fix:
  en: >-
    Create the directory in advance and let other users traverse its parents (chmod o+x).
    Alternatively, move the mountPath or workingDir out of the enclosing volume. If the path is not
    in a volume, look for SELinux denials on the node.
  ja: ディレクトリを事前に作成し、親ディレクトリを他のユーザーが通過できるようにします(chmod o+x)。mountPath や workingDir をそのボリュームの外に移す方法もあります。ボリュームの中でなければ、ノードで SELinux の拒否を確認します。
risk:
  en: >-
    Running chmod o+x lets other users of the share reach files in those directories. If you change
    mountPath or workingDir, any files that the application then writes outside a volume are lost at
    restart.
  ja: chmod o+x を実行すると、共有の他のユーザーもそのディレクトリ内のファイルに到達できるようになります。mountPath や workingDir の変更後にアプリケーションがボリュームの外に書いたファイルは、再起動で失われます。
sources:
  - https://github.com/rancher/rke2/issues/6101
  - https://github.com/nextflow-io/nextflow/issues/1270
  - https://github.com/cri-o/cri-o/issues/1939
examples:
  - >-
    error mounting "/var/lib/kubelet/pods/c99d/volumes/kubernetes.io~empty-dir/health" to rootfs at
    "/var/log/app/health": mkdir
    /run/containerd/io.containerd.runtime.v2.task/k8s.io/app/rootfs/var/log/app/health: permission
    denied: unknown
  - >-
    container init caused "mkdir /mnt/work: permission denied"
  - >-
    runc create failed: unable to start container process: error during container init: mkdir
    /mnt/work: permission denied
near_misses:
  - >-
    mkdir /data/cache: permission denied
