title: '"postmaster.pid": Read-only file system'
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
    Make sure that the storage is healthy and has free space. Then stop every workload that uses the
    volume.
  ja: ストレージが正常で、空きがあることを確認します。次に、ボリュームを使うすべてのワークロードを停止します。
  action: stop-workload
then:
  - en: When the pods are gone, scale back up to mount the volume again.
    ja: Pod がなくなったら、元のレプリカ数に戻してボリュームをマウントし直します。
    action: start-workload
  - en: If the errors return, take a snapshot and repair the unmounted filesystem.
    ja: エラーが再発する場合は、スナップショットを取り、アンマウントした状態でファイルシステムを修復します。
risk:
  en: Recent writes can be lost, and a repair can discard data.
  ja: 直近の書き込みが失われることがあり、修復でデータが破棄されることもあります。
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
