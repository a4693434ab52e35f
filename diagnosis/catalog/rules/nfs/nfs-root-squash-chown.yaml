title: 'chown: changing ownership of ''…'': Operation not permitted'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'chown: *Operation not permitted'
  - 'chown *failed: Operation not permitted'
  - 'chgrp: *Operation not permitted'
  - 'chown: *Permission denied'
  - 'preparing host-disks failed: chown *operation not permitted'
context:
  - '-t nfs'
  - 'kubernetes.io~nfs'
  - 'kubernetes.io/nfs'
  - ' nfs []'
  - 'nfs.csi.k8s.io'
  - 'nfs-client'
  - 'nfs-subdir'
  - 'nfs-provisioner'
  - 'nfs-server'
  - 'nfs-csi'
  - 'Type: NFS'
  - 'fuseim.pri'
  - 'nfs-storage'
  - 'nfs-pv'
  - 'nfs: server:'
  - 'type nfs'
  - 'root_squash'
  - 'storageClassName: nfs'
  - 'StorageClass: nfs'
unless:
  - '''/dev/'
  - 'chown: /dev/'
summary:
  en: >-
    The container cannot change file ownership on the NFS volume, likely because the export squashes
    root.
  ja: コンテナが NFS ボリューム上のファイルの所有者を変更できません。エクスポートが root を squash している可能性があります。
explanation:
  en: >-
    With root_squash, the default, the server treats root as an anonymous user, who cannot run
    chown. Database images and init containers often run chown at startup. A non-root container gets
    the same error on any volume.
  ja: 既定の root_squash では、サーバーは root を chown できない匿名ユーザーとして扱います。データベースのイメージや init コンテナは起動時によく chown を実行します。root 以外で動くコンテナでは、どのボリュームでも同じエラーになります。
confirm:
  command: exportfs -v
  en: On the NFS server, check the export's options. root_squash or all_squash confirms the cause.
  ja: NFS サーバーで実行します。エクスポートに root_squash または all_squash があれば、これが原因です。
fix:
  en: >-
    On the NFS server, give the volume's directory to the user and group that the application runs
    as.
  ja: NFS サーバーで、ボリュームのディレクトリの所有者を、アプリケーションを実行するユーザーとグループに変更します。
  command: sudo chown -R UID:GID DIRECTORY
then:
  - en: >-
      Run the pod as that user, so that the image skips chown. Remove any init container that runs
      chown.
    ja: イメージが chown を省略するように、Pod をそのユーザーで実行します。chown を実行する Init コンテナがあれば取り除きます。
    by_hand: [change-pod-template]
    yaml: |
      # Pod template
      spec:
        securityContext:
          runAsUser: UID
          runAsGroup: GID
risk:
  en: Changing the owner can lock out other applications that share the directory.
  ja: 所有者を変更すると、ディレクトリを共有するほかのアプリケーションがアクセスできなくなることがあります。
sources:
  - https://github.com/kubernetes/kubernetes/issues/54601
  - https://github.com/kubernetes-retired/nfs-provisioner/issues/39
  - https://github.com/kubevirt/kubevirt/issues/6731
  - https://github.com/coreutils/coreutils/blob/aa0c0de3508e9150eb0ea610f696ee353dd9353d/src/chown.c
examples:
  - >-
    StorageClass: nfs-client chown: changing ownership of '/var/lib/postgresql/data': Operation not
    permitted
  - >-
    StorageClass: nfs Message: server error. command SyncVMI failed: "preparing host-disks failed:
    chown /var/run/kubevirt-private/vmi-disks/harddrive/disk.img: operation not permitted"
near_misses:
  - >-
    chown: changing ownership of '/data': Operation not permitted
  - >-
    StorageClass: nfs-client chown: changing ownership of '/dev/stdout': Operation not permitted
