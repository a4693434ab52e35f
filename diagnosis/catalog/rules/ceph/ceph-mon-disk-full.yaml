title: monitor data filesystem reached concerning levels of available storage space
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'monitor data filesystem reached concerning levels of available storage space'
overrides:
  - ceph-monitors-unreachable
summary:
  en: >-
    A Ceph monitor refuses to start because the filesystem that holds its data has 5% or less free
    space.
  ja: データを置くファイルシステムの空きが 5% 以下のため、Ceph のモニターが起動しません。
explanation:
  en: >-
    In Rook, monitors keep their data in dataDirHostPath, usually on the node's root disk, so free
    space on the OSDs does not help. A size of 0 B, as seen on minikube, means that the path is not
    on a real disk.
  ja: Rook のモニターはデータを dataDirHostPath に置きます。通常はノードのルートディスク上にあるため、OSD に空きがあっても解決しません。minikube で見られる 0 B という値は、パスが実際のディスク上にないことを示します。
confirm:
  command: df -h /var/lib/rook
  en: >-
    On the monitor's node, check the free space in dataDirHostPath. Replace /var/lib/rook with your
    path if it differs.
  ja: モニターのノードで、使用中の dataDirHostPath を指定して実行します。
fix:
  en: >-
    Expand the filesystem that holds the monitor's data, or free space on it, for example by
    removing unused container images and system logs. For a new minikube cluster, put
    dataDirHostPath on the persistent disk.
  ja: 未使用のコンテナイメージやシステムログを整理してそのファイルシステムの空きを増やすか、拡張します。minikube の新しいクラスターでは、dataDirHostPath を永続ディスク上に置きます。
risk:
  en: >-
    When you free space, leave the monitor's store.db untouched, including its .log files. Losing
    store.db can destroy the cluster.
  ja: モニターの store.db には、中の .log ファイルも含めて手を加えないでください。失うとクラスター全体が失われることがあります。
sources:
  - https://github.com/rook/rook/issues/2905
  - https://github.com/ceph/ceph/pull/41492
examples:
  - >-
    error: monitor data filesystem reached concerning levels of available storage space (available:
    4% 17 GiB)
near_misses:
  - >-
    HEALTH_WARN mon a is low on available space
