title: lock file "postmaster.pid" already exists
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'lock file "postmaster.pid" already exists'
  - 'pre-existing shared memory block*is still in use'
summary:
  en: >-
    PostgreSQL finds postmaster.pid on its volume, likely because the previous container was killed
    without a clean shutdown.
  ja: PostgreSQL がボリューム上に postmaster.pid を検出しました。前のコンテナが正常に停止せずに強制終了された可能性があります。
explanation:
  en: >-
    Process IDs repeat in containers, so the ID in the old file can belong to an unrelated process.
    The other cause is a server that really is running on this directory, in the same pod or
    another.
  ja: コンテナではプロセス ID が再利用されるため、古いファイルの ID が無関係なプロセスを指すことがあります。同じ Pod や別の Pod で、実際にサーバーがこのディレクトリを使っている場合にも発生します。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check whether Used By lists another pod, including one on a NotReady node.
  ja: NotReady のノード上のものも含め、Used By に別の Pod があるかを確認します。
fix:
  en: >-
    Stop any second pod that uses the volume, then recreate the failing pod, keeping its PVC. If the
    error remains, stop PostgreSQL, snapshot the volume, remove only postmaster.pid from a
    maintenance pod, and start it. If an operator manages the database, use its procedure instead. Set
    terminationGracePeriodSeconds high enough for a clean shutdown.
  ja: 同じボリュームを使う別の Pod があれば停止し、PVC を残したまま失敗している Pod を再作成します。それでもエラーになる場合は、PostgreSQL を停止してスナップショットを取り、作業用の Pod から postmaster.pid だけを削除して起動します。オペレーターが管理するデータベースでは、代わりにその手順に従います。terminationGracePeriodSeconds は十分に長くします。
  by_hand: [stop-workload, start-workload]
risk:
  en: >-
    Removing postmaster.pid while any server uses the volume, even on a NotReady node, can corrupt
    the database. Power off such a node first.
  ja: NotReady のノード上であっても、サーバーがボリュームを使っている間に postmaster.pid を削除すると、データベースが破損するおそれがあります。そのようなノードは先に電源を切ってください。
sources:
  - https://github.com/percona/pmm/issues/4796
  - https://github.com/deis/postgres/issues/20
  - https://github.com/timescale/timescaledb-docker-ha/pull/38
examples:
  - >-
    FATAL: lock file "postmaster.pid" already exists
  - >-
    FATAL: pre-existing shared memory block (key 5432001, ID 0) is still in use
near_misses:
  - >-
    INFO ==> Cleaning stale postmaster.pid file
