title: 'Error running start replica command: file extent is unsupported'
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'revision.counter: invalid argument'
  - 'file extent is unsupported'
  - 'open volume-snap-*.img: invalid argument'
  - 'failed to find extents, error: invalid argument'
overrides:
  - longhorn-volume-faulted
  - longhorn-volume-not-ready
  - longhorn-attach-timeout
summary:
  en: >-
    A Longhorn or OpenEBS Jiva replica failed, likely because its data directory is on ZFS or
    another unsupported filesystem.
  ja: Longhorn か Jiva のレプリカが失敗しています。データディレクトリが ZFS などの対応していないファイルシステム上にある可能性があります。
explanation:
  en: >-
    Replicas are sparse files that need direct I/O (O_DIRECT) and extent mapping. ext4 and XFS
    provide both, but ZFS datasets, NFS and SSHFS lack at least one. A node that is a container
    inherits the filesystem of its host.
  ja: レプリカはスパースファイルで、ダイレクト I/O (O_DIRECT) とエクステントマッピングが必要です。ext4 と XFS は両方に対応していますが、ZFS のデータセット、NFS、SSHFS は少なくとも一方に対応していません。コンテナのノードは、ホストのファイルシステムを引き継ぎます。
confirm:
  command: df -T /var/lib/longhorn /var/openebs
  en: >-
    On the replica's node, check the filesystem type of the data directory. The default is
    /var/lib/longhorn for Longhorn and /var/openebs for Jiva.
  ja: レプリカのノードで、データディレクトリのファイルシステムの種類を確認します。デフォルトは、Longhorn では /var/lib/longhorn、Jiva では /var/openebs です。
fix:
  en: >-
    Put the data directory (the Longhorn disk or Jiva storage pool) on ext4 or XFS. On a ZFS host,
    use a new zvol with ext4 on it.
  ja: Longhorn のディスクや Jiva のストレージプールを ext4 か XFS 上に置きます。ZFS のホストでは、ext4 の新しい zvol を使います。
risk:
  en: >-
    The fix below involves moving the data directory. Keep the old directory until every volume has
    healthy replicas elsewhere.
  ja: データパスを移す場合は、すべてのボリュームの正常なレプリカが他の場所にできるまで、古いディレクトリを残してください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/533
  - https://github.com/longhorn/longhorn/issues/8403
  - https://github.com/openebs-archive/jiva/issues/52
  - https://github.com/longhorn/longhorn-engine/pull/317
  - https://github.com/longhorn/longhorn/issues/2669
  - https://github.com/openebs/openebs/issues/2333
examples:
  - >-
    level=fatal msg="Error running start replica command: open /volume/revision.counter: invalid
    argument"
  - >-
    Error running start replica command: file extent is unsupported: operation not supported
  - >-
    failed to find extents, error: invalid argument
near_misses:
  - >-
    open /volume/revision.counter: permission denied
