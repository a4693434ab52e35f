title: 'mount.nfs: mounting … failed, reason given by server: No such file or directory'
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
    fsid=0, paths are relative to that export, so the full server path fails. With
    nfs-subdir-external-provisioner, NFS_PATH must name the export that the provisioner mounts.
  ja: Kubernetes は、ボリュームのマウント時に NFS サーバー上のディレクトリを作成しません。ディレクトリが作成されていないか、移動または削除された可能性があります。NFSv4 では、fsid=0 のエクスポートがあるとパスはそこからの相対パスになるため、サーバー上のフルパスでは失敗します。nfs-subdir-external-provisioner では、NFS_PATH がプロビジョナーのマウントするエクスポートと一致している必要があります。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server, check that the path in the error is under one of the exports, and whether an
    export has the option fsid=0.
  ja: NFS サーバーで、エラーのパスがいずれかのエクスポートの配下にあるか、また fsid=0 オプションのあるエクスポートがあるかを確認します。
fix:
  en: >-
    On the NFS server, create the directory in the error, under an exported path. If it exists and
    an export has fsid=0, write the volume's path relative to that export instead.
  ja: NFS サーバーで、エラーにあるディレクトリをエクスポート済みのパスの下に作成します。すでに存在し、fsid=0 のエクスポートがある場合は、ボリュームのパスをそのエクスポートからの相対パスにします。
  command: sudo mkdir -p DIRECTORY
risk:
  en: >-
    A new directory is empty. If the volume held data, find or restore the original directory first.
  ja: 新しいディレクトリは空です。ボリュームにデータがあった場合は、先に元のディレクトリを探すか復元してください。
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
