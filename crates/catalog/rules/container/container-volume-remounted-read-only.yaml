operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'Remounting filesystem read-only'
  - 'BTRFS*forced readonly'
  - 'Detected aborted journal'
  - 'postmaster.pid*read-only file system'
  - 'pg_wal/*read-only file system'
  - 'pg_logical/*read-only file system'
  - 'ibdata1*read-only file system'
  - 'mongod.lock*read-only file system'
  - 'WiredTiger*read-only file system'
  - '/var/lib/postgresql/*read-only file system'
  - '/var/lib/mysql/*read-only file system'
  - 'root dir /data*read-only file system'
  - '/prometheus/wal*read-only file system'
  - '/chunks_head/*read-only file system'
  - 'Can''t open the append-only file: Read-only file system'
  - '/bitnami/mysql/data/*read-only file system'
unless:
  - 'Pattern:Remounting'
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - '/..data'
  - '/..20'
  - '.yml'
  - '.yaml'
  - '.conf'
summary:
  en: >-
    The data volume is read-only, likely because the kernel remounted it after I/O errors or a lost
    connection to the storage.
  ja: データボリュームが読み取り専用です。I/O エラーやストレージとの接続断の後に、カーネルが再マウントした可能性があります。
explanation:
  en: >-
    After a failed write, the filesystem becomes read-only to protect its data, and stays read-only
    until it is mounted again. Typical triggers are a storage restart, a network outage and a full
    thin pool. If the path was never writable, check readOnly on the mount and the PV, and
    readOnlyRootFilesystem.
  ja: 書き込みに失敗すると、ファイルシステムはデータを守るために読み取り専用になり、マウントし直すまで戻りません。ストレージの再起動、ネットワーク障害、シンプールの枯渇が主なきっかけです。最初から書き込めない場合は、マウントと PV の readOnly、および readOnlyRootFilesystem を確認してください。
confirm:
  command: dmesg -T | grep -i -e read-only -e readonly -e 'I/O error'
  en: >-
    Run this on the pod's node. I/O errors followed by a remount of the volume's device confirm the
    cause.
  ja: Pod のノードで実行します。I/O エラーに続いてボリュームのデバイスが再マウントされていれば、これが原因です。
fix:
  en: >-
    Restore the storage and its connection first. Then scale every workload that uses the volume to
    zero, wait until the volume is unmounted, and scale up again. Restarting only the container
    keeps the read-only mount. If the errors return, take a snapshot and repair the filesystem while
    it is unmounted.
  ja: まずストレージとその接続を復旧する。次に、ボリュームを使うすべてのワークロードを 0 にスケールし、アンマウントを待ってから元に戻す。コンテナの再起動だけでは読み取り専用のままになる。再発する場合は、スナップショットを取り、アンマウントした状態でファイルシステムを修復する。
risk:
  en: >-
    The fix below involves scaling to zero, which stops the workload and can lose recent writes. If
    you repair the filesystem, take a snapshot first, because a repair can discard data.
  ja: レプリカ数を 0 にするとワークロードは停止し、直前の書き込みは失われていることがあります。ファイルシステムの修復でデータが失われることがあるため、先にスナップショットを取ってください。
implies: scale-to-zero
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/193
  - https://github.com/NetApp/trident/issues/257
  - https://github.com/SynologyOpenSource/synology-csi/issues/101
  - https://github.com/openebs/openebs/issues/1328
  - https://github.com/bitnami/charts/issues/10359
  - https://github.com/bitnami/charts/issues/8050
examples:
  - >-
    FATAL: could not create lock file "postmaster.pid": Read-only file system
  - >-
    1:M 23 May 2022 09:24:07.730 # Can't open the append-only file: Read-only file system
near_misses:
  - >-
    EXT4-fs (sda1): re-mounted. Opts: errors=remount-ro
  - >-
    mkdir /etc/prometheus/rules: read-only file system
