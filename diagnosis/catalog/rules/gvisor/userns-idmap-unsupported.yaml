title: 'failed to set MOUNT_ATTR_IDMAP on …: invalid argument'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'failed to set MOUNT_ATTR_IDMAP*invalid argument'
  - 'doesn''t support idmap mounts on this kernel'
summary:
  en: >-
    The pod cannot start in a user namespace, likely because a volume's filesystem does not support
    ID-mapped mounts.
  ja: Pod をユーザー名前空間で起動できません。ボリュームのファイルシステムが ID マップマウントに対応していない可能性があります。
explanation:
  en: >-
    With hostUsers set to false, every volume is mounted with an ID mapping. NFS does not support
    this. tmpfs, which holds Secrets and the service account token, supports it only in Linux 6.3
    and later.
  ja: hostUsers を false にすると、すべてのボリュームが ID マッピング付きでマウントされます。NFS はこれに対応していません。Secret やサービスアカウントのトークンを置く tmpfs は、Linux 6.3 以降でのみ対応しています。
confirm:
  command: kubectl get nodes -o wide
  en: >-
    Check that KERNEL-VERSION is 6.3 or later. If so, the path in the error identifies the
    unsupported volume.
  ja: KERNEL-VERSION が 6.3 以降かどうかを確認します。6.3 以降であれば、エラーのパスが未対応のボリュームを示しています。
fix:
  en: >-
    Use Linux 6.3 or later and volumes with ext4, XFS or Btrfs. If the pod needs the unsupported
    volume, remove hostUsers from its spec.
  ja: Linux 6.3 以降と、ext4、XFS、Btrfs のボリュームを使います。未対応のボリュームが必要な場合は、Pod の spec から hostUsers を外します。
risk:
  en: >-
    Removing hostUsers runs the pod without a user namespace, so a root process that escapes the
    container is root on the node.
  ja: ユーザー名前空間を使わないと、コンテナから脱出された場合にコンテナの root がノードの root になります。
lesson: late-binding
sources:
  - https://github.com/opencontainers/runc/blob/76d9cf5da5683ff449ae967db58fa8c5927ca54b/libcontainer/mount_linux.go
  - https://github.com/containers/crun/pull/1382
  - https://github.com/kubernetes/website/blob/0637786b3e0a896fabe197d29682f2bb688074a6/content/en/docs/concepts/workloads/pods/user-namespaces.md
examples:
  - >-
    failed to set MOUNT_ATTR_IDMAP on /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data:
    invalid argument (maybe the filesystem used doesn't support idmap mounts on this kernel?)
near_misses:
  - >-
    failed to set MOUNT_ATTR_IDMAP on /mnt/data: operation not permitted
