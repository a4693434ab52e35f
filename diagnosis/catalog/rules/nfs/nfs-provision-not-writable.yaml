title: 'unable to create directory to provision new pv: mkdir …: permission denied'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'unable to create directory to provision new pv*permission denied'
  - 'unable to create directory to provision new pv*read-only file system'
  - 'unable to create directory to provision new pv*operation not permitted'
  - 'failed to make subdirectory*permission denied'
  - 'failed to make subdirectory*read-only file system'
  - 'failed to make subdirectory*operation not permitted'
  - 'mkdir /persistentvolumes/*permission denied'
  - 'mkdir /persistentvolumes/*read-only file system'
  - 'mkdir /persistentvolumes/*operation not permitted'
  - 'chmod /persistentvolumes/*operation not permitted'
unless:
  - 'smb'
  - 'cifs'
summary:
  en: >-
    The NFS provisioner cannot create the volume's directory, likely because it has no write access
    to the export.
  ja: NFS プロビジョナーがボリュームのディレクトリを作成できません。エクスポートへの書き込み権限がない可能性があります。
explanation:
  en: >-
    The provisioner creates one subdirectory per PVC, as root. With root_squash, the server treats
    root as an anonymous user who cannot write to the directory. If the message says "read-only file
    system", the export or its NFSv4 root is read-only for this node.
  ja: プロビジョナーは root として PVC ごとにサブディレクトリを作成します。root_squash では匿名ユーザーとして扱われ、ディレクトリに書き込めません。「read-only file system」は、エクスポートまたは NFSv4 のルートがこのノードに対して読み取り専用であることを示します。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server, check the export for ro, root_squash or all_squash, and check the exported
    directory's owner and mode.
  ja: NFS サーバーで実行します。ro、root_squash、all_squash の有無と、エクスポートしたディレクトリの所有者とモードを確認します。
fix:
  en: >-
    On the NFS server, give the exported directory to the anonymous user (65534, unless the export
    sets anonuid).
  ja: NFS サーバーで、エクスポートしたディレクトリの所有者を匿名ユーザー(anonuid の指定がなければ 65534)に変更します。
  command: sudo chown 65534 EXPORTED_DIRECTORY
risk:
  en: Changing the owner can lock out other applications that share the directory.
  ja: 所有者を変更すると、ディレクトリを共有するほかのアプリケーションがアクセスできなくなることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/34
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/98
  - https://github.com/kubernetes-retired/external-storage/issues/889
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/246
examples:
  - >-
    failed to provision volume with StorageClass "nfs-client": unable to create directory to
    provision new pv: mkdir /persistentvolumes/default-data-pvc-1f0c: permission denied
near_misses:
  - >-
    mkdir /data/cache: permission denied
  - >-
    failed to provision volume with StorageClass "smb": rpc error: code = Internal desc = failed to
    make subdirectory: mkdir /tmp/pvc-1f0c/pvc-1f0c: permission denied
causes:
  - id: nfs-export-read-only
    clues:
      - 'make subdirectory*read-only file system'
      - 'provision new pv*read-only file system'
      - 'mkdir /persistentvolumes/*read-only file system'
    summary:
      en: >-
        The NFS provisioner cannot create the volume's directory, likely because the export is
        read-only for this node.
      ja: NFS プロビジョナーがボリュームのディレクトリを作成できません。このノードに対してエクスポートが読み取り専用になっている可能性があります。
    fix:
      en: >-
        On the NFS server, set rw for the nodes' subnet in /etc/exports, also on a parent export
        with fsid=0. Then reload the exports.
      ja: NFS サーバーの /etc/exports で、ノードのサブネットに rw を指定します。fsid=0 の親エクスポートにも指定します。その後、エクスポートを再読み込みします。
      command: sudo exportfs -ra
    risk:
      en: Allow only the node subnet, because every allowed host can access the files.
      ja: 許可したすべてのホストがファイルにアクセスできるため、ノードのサブネットだけを許可してください。
    examples:
      - >-
        rpc error: code = Internal desc = failed to make subdirectory: mkdir /tmp/pvc-1f0c/pvc-1f0c:
        read-only file system
