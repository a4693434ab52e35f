title: Insufficient hugepages-2Mi
operation: schedule
persistence: permanent
confidence: likely
patterns:
  - 'Insufficient hugepages-2Mi'
context:
  - 'mayastor'
  - 'io-engine'
  - 'io_engine'
  - 'openebs'
summary:
  en: >-
    Mayastor's io-engine pod cannot be scheduled, likely because the node has fewer than 1024 free 2
    MiB huge pages.
  ja: Mayastor の io-engine の Pod をスケジュールできません。ノードの 2 MiB の huge page の空きが 1024 未満である可能性があります。
explanation:
  en: >-
    The io-engine needs 2 GiB of huge pages for itself. The kubelet reports a new number of huge
    pages only after it restarts.
  ja: io-engine は専用に 2 GiB の huge page を必要とします。kubelet は、再起動するまで変更後の huge page の数を報告しません。
confirm:
  command: >-
    kubectl describe nodes | grep -e ^Name: -e hugepages-2Mi
  en: Check hugepages-2Mi on each storage node. Less than 2Gi available confirms the cause.
  ja: ストレージノードで利用できる量が 2Gi 未満であれば、これが原因です。
fix:
  en: >-
    On each storage node, reserve huge pages. PAGE_COUNT is 1024 plus any that other applications
    use.
  ja: 各ストレージノードで Huge Page を予約します。PAGE_COUNT は、1024 にほかのアプリケーションが使う数を加えた値です。
  command: echo 'vm.nr_hugepages = PAGE_COUNT' | sudo tee /etc/sysctl.d/20-mayastor.conf
then:
  - en: Apply the setting.
    ja: 設定を適用します。
    command: sudo sysctl -p /etc/sysctl.d/20-mayastor.conf
  - en: Restart the kubelet so that it reports them.
    ja: Huge Page が報告されるように、kubelet を再起動します。
    command: sudo systemctl restart kubelet
risk:
  en: Memory that you reserve for huge pages is no longer available to other pods.
  ja: huge page 用に予約したメモリは、他の Pod では使えなくなります。
sources:
  - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/main/quickstart-guide/prerequisites.md
  - https://github.com/openebs/mayastor/issues/513
examples:
  - >-
    pod/mayastor-io-engine-g8b8m 0/3 nodes are available: 1 Insufficient hugepages-2Mi.
near_misses:
  - >-
    pod/dpdk-app 0/3 nodes are available: 3 Insufficient hugepages-2Mi.
