title: 'applyFSGroup failed for vol …: permission denied'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'applyFSGroup failed*permission denied'
  - 'applyFSGroup failed*operation not permitted'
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
  - 'applyFSGroup failed for vol *#*#'
summary:
  en: The kubelet cannot apply fsGroup to the NFS volume, likely because the export squashes root.
  ja: kubelet が NFS ボリュームに fsGroup を適用できません。エクスポートが root を squash している可能性があります。
explanation:
  en: >-
    The kubelet walks the volume as root to change its group. The server treats root as an anonymous
    user, who cannot open private directories. The first start often succeeds because the volume is
    still empty.
  ja: kubelet は root としてボリュームを走査し、グループを変更します。サーバーは root を匿名ユーザーとして扱うため、非公開のディレクトリを開けません。初回の起動はボリュームが空なので成功することがよくあります。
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
  - en: Replace fsGroup with supplementalGroups, which does not change any files.
    ja: fsGroup を、ファイルを変更しない supplementalGroups に置き換えます。
    by_hand: [change-pod-template]
    yaml: |
      # Pod template
      spec:
        securityContext:
          supplementalGroups: [GID]
risk:
  en: >-
    Changing the owner can lock out other applications. Without fsGroup, the pod may lose access to
    its other volumes.
  ja: 所有者を変更すると、ほかのアプリケーションがアクセスできなくなることがあります。fsGroup を外すと、Pod がほかのボリュームにアクセスできなくなることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/894
  - https://github.com/kubernetes/kubernetes/issues/90123
  - https://github.com/nextcloud/helm/issues/588
  - https://github.com/coreutils/coreutils/blob/aa0c0de3508e9150eb0ea610f696ee353dd9353d/src/chown.c
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : applyFSGroup failed for vol
    10.0.0.5#export#pvc-1f0c##: open
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/pvc-1f0c/mount/raft: permission denied
near_misses:
  - >-
    applyFSGroup failed for vol pvc-1f0c: open /var/lib/kubelet/pods/1f0c/mount/db: permission
    denied
