title: OSD count 0 < osd_pool_default_size
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'OSD count 0 < osd_pool_default_size'
  - 'osd: 0 osds: 0 up, 0 in'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: TOO_FEW_OSDS'
overrides:
  - ceph-pgs-inactive
summary:
  en: The Ceph cluster has no OSDs, likely because Rook found no empty raw disk on the nodes.
  ja: Ceph クラスターに OSD がありません。Rook がノードで空の raw ディスクを見つけられなかった可能性があります。
explanation:
  en: >-
    Without OSDs, Ceph cannot store anything and PVCs stay Pending. Rook skips devices that have a
    filesystem, are in use, belong to an earlier Ceph cluster, or do not match the CephCluster's
    storage settings. This state is normal for the first minutes of an installation.
  ja: OSD がないと Ceph は何も保存できず、PVC は Pending のままです。Rook は、ファイルシステムがある、使用中である、以前の Ceph クラスターに属している、CephCluster の storage 設定に一致しないといったデバイスをスキップします。インストール直後の数分間は正常な状態です。
confirm:
  command: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare -c provision --tail=200
  en: >-
    Check the OSD prepare logs for lines with "skipping", which explain why each device was not
    used.
  ja: >-
    "skipping" を含む行に、デバイスごとの理由が表示されます。
fix:
  en: >-
    Attach an empty disk to each storage node, include it in spec.storage of the CephCluster, and
    restart the operator.
  ja: 各ストレージノードに空のディスクを接続し、CephCluster の spec.storage に含めてから、Operator を再起動します。
  command: kubectl rollout restart deployment/rook-ceph-operator -n rook-ceph
risk:
  en: >-
    Rook takes over every empty device that matches spec.storage. If this cluster had OSDs before,
    do not wipe their disks, which hold your volumes.
  ja: Rook は spec.storage に一致する空のデバイスをすべて使用します。以前 OSD があったクラスターでは、ボリュームが入っているため、そのディスクを消去しないでください。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/rook/rook/issues/6928
examples:
  - >-
    HEALTH_WARN Reduced data availability: 33 pgs inactive; OSD count 0 < osd_pool_default_size 3
near_misses:
  - >-
    osd: 10 osds: 10 up, 10 in
  - >-
    Health check cleared: TOO_FEW_OSDS (was: OSD count 0 < osd_pool_default_size 3)
