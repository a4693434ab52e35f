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
    On the NFS server, check that the path in the error is under one of the exports, and whether an
    export has the option fsid=0.
  ja: NFS サーバーで、エラーのパスがいずれかのエクスポートの配下にあるか、また fsid=0 オプションのあるエクスポートがあるかを確認します。
fix:
  en: >-
    Check that the directory exists on the server. If it does not, create and export it, or correct
    the volume's path. If an export has fsid=0, write the NFSv4 path relative to that export. If
    nfs-subdir-external-provisioner created the volume, check that its NFS_PATH variable names the
    export that its own pod mounts.
  ja: ディレクトリがサーバーに存在するか確認する。なければ、作成してエクスポートするか、ボリュームのパスを修正します。fsid=0 のエクスポートがある場合、NFSv4 のパスはそこからの相対パスで指定します。nfs-subdir-external-provisioner が作成したボリュームでは、その NFS_PATH 変数が、プロビジョナー自身の Pod がマウントするエクスポートと一致しているか確認します。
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
