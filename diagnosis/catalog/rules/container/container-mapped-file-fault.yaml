title: 'signal SIGBUS: bus error'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'signal SIGBUS: bus error'
context:
  - 'prometheus'
  - 'thanos'
  - 'tsdb'
  - 'ActiveQueryTracker'
unless:
  - 'bus error code=0x1'
summary:
  en: >-
    Prometheus crashed with SIGBUS on a memory-mapped file, likely because its data volume is full.
  ja: Prometheus がメモリマップしたファイルへのアクセスで SIGBUS によりクラッシュしました。データボリュームが満杯の可能性があります。
explanation:
  en: >-
    At startup, Prometheus maps the file queries.active into memory. If the volume has no space for
    it, the first write ends the process with a bus error. A truncated data file or a storage
    failure can cause the same signal.
  ja: Prometheus は起動時に queries.active ファイルをメモリにマップします。ボリュームに空きがないと、最初の書き込みでバスエラーになり、プロセスが終了します。切り詰められたデータファイルやストレージの障害でも、同じシグナルが発生します。
confirm:
  command: df -h
  en: >-
    Check the volume's usage on the node or in a container that mounts it, such as a sidecar. A
    usage of 100% confirms the cause.
  ja: サイドカーなどボリュームをマウントしたコンテナか、ノードで実行します。使用率が 100% なら、これが原因です。
fix:
  en: >-
    Expand the PVC to a larger SIZE. Its StorageClass needs allowVolumeExpansion: true.
  ja: >-
    PVC をより大きい SIZE に拡張します。StorageClass に allowVolumeExpansion: true が必要です。
  action: expand-pvc
then:
  - en: Set --storage.tsdb.retention.size to about 80% of the volume.
    ja: --storage.tsdb.retention.size をボリュームの約 80% に設定します。
    risky: true
risk:
  en: Limiting the retention size discards the oldest samples.
  ja: 保持サイズを制限すると、古いサンプルから失われます。
sources:
  - https://github.com/prometheus/prometheus/issues/8298
  - https://github.com/prometheus/prometheus/blob/d15adb9ad7e5d9fbde3a9a8f30200593a5a14d86/CHANGELOG.md
  - https://github.com/prometheus/prometheus/blob/d15adb9ad7e5d9fbde3a9a8f30200593a5a14d86/docs/storage.md
examples:
  - >-
    msg="Starting Prometheus" unexpected fault address 0x7f15db1b1000 fatal error: fault [signal
    SIGBUS: bus error code=0x2 addr=0x7f15db1b1000 pc=0x468938]
near_misses:
  - >-
    prometheus [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x468938]
