title: 'opening storage failed: get segment range: segments are not sequential'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'opening storage failed*segments are not sequential'
  - 'opening storage failed*repair corrupted WAL'
  - 'opening storage failed*invalid block sequence'
  - 'opening storage failed*meta.json: no such file'
  - 'compaction failed*corruption in segment'
  - 'opening storage failed*unexpected end of JSON input'
  - 'error running loki*corruption in segment'
  - 'recovered from panic opening boltdb file'
  - 'boltdb-shipper*Please fix or remove this file'
unless:
  - 'no space left'
  - 'permission denied'
  - 'read-only file system'
  - 'lost+found'
  - 'disk quota exceeded'
  - 'continuing without it'
  - 'too many open files'
  - 'err=timeout'
summary:
  en: >-
    Prometheus or Loki cannot read its data, likely because a WAL segment, block or index file on
    the volume is damaged or missing.
  ja: Prometheus または Loki がデータを読み込めません。ボリューム上の WAL セグメント、ブロック、インデックスファイルが破損または欠落している可能性があります。
explanation:
  en: >-
    Causes include a volume that filled up, a node crash or OOM kill, NFS or SMB storage, two
    servers on one directory, and files removed by hand.
  ja: ボリュームの容量不足、ノードのクラッシュや OOM による強制終了、NFS や SMB のストレージ、1 つのディレクトリを使う 2 つのサーバー、手動でのファイル削除などが原因になります。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --all-containers --tail=100
  en: Check the error in the log to see whether the WAL or a block directory is affected.
  ja: WAL とブロックのディレクトリのどちらに問題があるかは、エラーでわかります。
fix:
  en: >-
    Stop the server, and snapshot the volume. If an operator manages it, set replicas to 0 in its
    resource instead.
  ja: サーバーを停止し、ボリュームのスナップショットを取ります。オペレーターが管理している場合は、代わりにそのリソースの replicas を 0 にします。
  action: stop-workload
then:
  - en: >-
      From a pod that mounts the volume, move the whole block, wal directory or Loki index file in
      the error out of the data directory. If a backup has that block, restore it. Then scale up.
    ja: ボリュームをマウントした Pod から、エラーにあるブロック全体、wal ディレクトリ、または Loki のインデックスファイルをデータディレクトリの外へ移します。バックアップにそのブロックがあれば復元します。その後、スケールアップします。
    action: start-workload
    risky: true
risk:
  en: The moved samples or logs are lost. The WAL usually holds the last few hours.
  ja: 移したファイルのサンプルやログは失われます。WAL には通常、直近数時間分が含まれます。
sources:
  - https://github.com/prometheus/prometheus/issues/7409
  - https://github.com/prometheus/prometheus/issues/6898
  - https://github.com/prometheus/prometheus/issues/3714
  - https://github.com/GoogleCloudPlatform/click-to-deploy/issues/965
  - https://github.com/prometheus/prometheus/issues/2805
  - https://github.com/grafana/loki/issues/12583
  - https://github.com/grafana/loki/issues/2314
  - https://prometheus.io/docs/operating/storage/
examples:
  - >-
    level=error caller=main.go:747 err="opening storage failed: get segment range: segments are not
    sequential"
  - >-
    Opening storage failed open /data/01BV/meta.json: no such file or directory
  - >-
    msg="Opening storage failed" err="read meta information /data/01BX: unexpected end of JSON
    input"
  - >-
    msg="error running loki" err="corruption in segment
    /var/loki/tsdb-shipper-active/wal/1712203235/00000004 at 65536: last record is torn"
  - >-
    msg="failed to open file /data/loki/boltdb-shipper-active/index_19326/1669896000. Please fix or
    remove this file." err="file size too small"
near_misses:
  - >-
    component=tsdb msg="WAL segment loaded" segment=8602 maxSegment=8603
