title: HEALTH_WARN … nearfull osd(s)
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'nearfull osd(s)'
  - 'backfillfull osd(s)'
  - 'pool(s) nearfull'
  - 'mon * is low on available space'
  - 'mons * are low on available space'
unless:
  - 'Health check cleared'
summary:
  en: >-
    Ceph warns that an OSD is nearly full, likely because the cluster needs more capacity. Writes
    stop at 95%.
  ja: Ceph の OSD がほぼ満杯です。クラスターの容量が足りない可能性があります。95% に達すると書き込みが止まります。
explanation:
  en: >-
    By default, an OSD is nearfull at 85%, refuses backfill at 90% and blocks writes at 95%. A
    warning about a "mon" is unrelated to OSDs: the filesystem that holds dataDirHostPath, usually
    the node's root disk, has less than 30% free. At 5% free, the monitor stops.
  ja: デフォルトでは、OSD は 85% で nearfull になり、90% でバックフィルを拒否し、95% で書き込みを止めます。mon の警告は OSD とは無関係で、dataDirHostPath のファイルシステム(通常はノードのルートディスク)の空きが 30% 未満であることを示します。5% になるとモニターは停止します。
confirm:
  command: ceph health detail
  en: In the Rook toolbox, check which OSD or monitor is low on space.
  ja: Rook の toolbox で実行すると、該当する OSD かモニターがわかります。
fix:
  en: Add OSDs, or back up and remove data that you no longer need.
  ja: OSD を追加するか、不要なデータをバックアップしてから削除します。
risk:
  en: Data that you remove to free space cannot be recovered without a backup.
  ja: 空きを作るために削除したデータは、バックアップがなければ復元できません。
sources:
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
  - https://github.com/rook/rook/issues/11130
  - https://github.com/rook/rook/issues/9885
  - https://github.com/kubernetes-sigs/cri-tools/blob/ba03eabc14500ba95be34f9cb7149c0f7de6ce33/cmd/crictl/image.go
examples:
  - >-
    HEALTH_WARN 1 nearfull osd(s); 11 pool(s) nearfull
  - >-
    HEALTH_WARN 1 backfillfull osd(s)
near_misses:
  - >-
    Health check cleared: OSD_NEARFULL (was: 1 nearfull osd(s))
causes:
  - id: ceph-mon-low-space
    clues:
      - 'low on available space'
    summary:
      en: >-
        The disk that holds a Ceph monitor's data is filling up. It is likely the node's root disk,
        not an OSD.
      ja: Ceph モニターのデータがあるディスクの空きが減っています。OSD ではなく、ノードのルートディスクの可能性があります。
    fix:
      en: >-
        On the monitor's node, remove unused container images. If less than 30% is still free,
        expand the filesystem.
      ja: モニターのノードで、未使用のコンテナイメージを削除します。それでも空きが 30% 未満なら、ファイルシステムを拡張します。
      command: sudo crictl rmi --prune
    risk:
      en: >-
        Removed images must be pulled again. Leave the monitor's store.db untouched, including its
        .log files.
      ja: 削除したイメージは再取得が必要です。モニターの store.db には、.log ファイルも含めて触れないでください。
    examples:
      - >-
        [WRN] MON_DISK_LOW: mon a is low on available space
      - >-
        HEALTH_WARN mons a,b are low on available space
