title: 'error opening mon data directory at ''…'': (22) Invalid argument'
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'error opening mon data directory at*(22) Invalid argument'
  - 'MonitorDBStore.h*FAILED assert(r >= 0)'
  - 'rocksdb: submit_transaction_sync error: Corruption'
context:
  - 'ceph-mon'
  - 'mon data directory'
  - 'MonitorDBStore'
overrides:
  - ceph-monitors-unreachable
summary:
  en: >-
    A Ceph monitor crashes, likely because its database was corrupted by a power loss or hard
    reboot.
  ja: Ceph のモニターがクラッシュしています。電源断や強制再起動でデータベースが破損した可能性があります。
explanation:
  en: >-
    Each monitor keeps its own copy of the cluster maps in store.db. Ceph keeps working while a
    majority of the monitors are healthy.
  ja: 各モニターはクラスターマップのコピーを store.db に保持します。過半数のモニターが正常であれば、Ceph は動作し続けます。
confirm:
  command: kubectl get pods -n rook-ceph -l app=rook-ceph-mon -o wide
  en: Check whether a majority of the monitors are still running.
  ja: 動作しているモニターの数を確認します。
fix:
  en: >-
    If a majority of the monitors are healthy, only wait. After 10 minutes, Rook replaces the
    damaged one on a free node.
  ja: 過半数のモニターが正常なら、待つだけで十分です。10 分後に、Rook が空いているノードで破損したモニターを置き換えます。
then:
  - en: Otherwise, copy every monitor's directory from dataDirHostPath or its PVC to a safe place.
    ja: そうでない場合は、すべてのモニターのディレクトリを、dataDirHostPath または PVC から安全な場所にコピーします。
  - en: >-
      In each running monitor's pod, run this with its letter as MON_ID. Of the monitors that
      respond, choose the one with the highest election_epoch.
    ja: 稼働中の各モニターの Pod で、MON_ID をそのモニターの英字にして実行します。応答したモニターのうち、election_epoch が最大のものを選びます。
    command: ceph daemon mon.MON_ID mon_status
  - en: >-
      Then, with the toolbox running, restore quorum with the rook-ceph kubectl plugin. HEALTHY_MON
      is the chosen monitor's letter.
    ja: その後、toolbox を起動した状態で、kubectl の rook-ceph プラグインでクォーラムを復旧します。HEALTHY_MON は選んだモニターを表す英字です。
    risky: true
    command: kubectl rook-ceph mons restore-quorum HEALTHY_MON
risk:
  en: Restoring quorum discards all other monitors. Choosing a damaged one can destroy the cluster.
  ja: クォーラムを復旧すると、ほかのモニターはすべて破棄されます。破損したモニターを選ぶと、クラスターが失われることがあります。
sources:
  - https://github.com/rook/rook/issues/5109
  - https://github.com/google/leveldb/issues/402
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/disaster-recovery.md
  - https://github.com/rook/kubectl-rook-ceph/blob/1aa96dc4c30fdd44768e1117490e28e02764e37e/docs/mons.md
examples:
  - >-
    error opening mon data directory at '/var/lib/ceph/mon/ceph-a': (22) Invalid argument
near_misses:
  - >-
    error opening mon data directory at '/var/lib/ceph/mon/ceph-a': (13) Permission denied
