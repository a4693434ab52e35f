operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'reason given by server: No such file or directory'
summary:
  en: >-
    The NFS mount failed, likely because the path does not exist on the server or is not under an
    export.
  ja: NFS のマウントに失敗しました。パスがサーバーに存在しないか、エクスポートの配下にない可能性があります。
explanation:
  en: >-
    Kubernetes does not create directories on the NFS server when it mounts a volume. The directory
    may never have been created, or it may have been moved or deleted. With NFSv4, if an export has
    fsid=0, paths are relative to that export, so the full server path fails.
  ja: Kubernetes は、ボリュームのマウント時に NFS サーバー上のディレクトリを作成しません。ディレクトリが作成されていないか、移動または削除された可能性があります。NFSv4 では、fsid=0 のエクスポートがあるとパスはそこからの相対パスになるため、サーバー上のフルパスでは失敗します。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server, compare the exports with the path in the error, look for fsid=0, and check
    that the directory exists.
  ja: NFS サーバーで実行します。エクスポートをエラーのパスと比べ、fsid=0 の有無とディレクトリの存在を確認します。
fix:
  en: >-
    Create and export the directory on the server, or correct the path. If the export has fsid=0,
    mount it as / with NFSv4. For nfs-subdir-external-provisioner, NFS_PATH must equal the path
    mounted at /persistentvolumes.
  ja: サーバーでディレクトリを作成してエクスポートするか、パスを修正する。fsid=0 のエクスポートは、NFSv4 では / としてマウントします。nfs-subdir-external-provisioner では、NFS_PATH を /persistentvolumes にマウントしたパスと一致させます。
risk:
  en: >-
    If you create a new directory, the application starts with no data. If the volume held data,
    find or restore the original directory first.
  ja: ボリュームにデータがあった場合は、先に元のディレクトリを探すか復元してください。新しいディレクトリでは、アプリケーションが空の状態で起動します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/468
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/332
  - https://github.com/openebs-archive/dynamic-nfs-provisioner/issues/140
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: mounting
    10.0.0.5:/export failed, reason given by server: No such file or directory
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    mounting 10.0.0.5:/export failed, reason given by server: No such file or directory
near_misses:
  - >-
    ls: cannot access '/export': No such file or directory
