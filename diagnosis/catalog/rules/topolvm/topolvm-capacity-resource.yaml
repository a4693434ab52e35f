title: Insufficient topolvm.cybozu.com/capacity
operation: schedule
persistence: unknown
confidence: likely
patterns:
  - 'Insufficient topolvm.io/capacity'
  - 'Insufficient topolvm.cybozu.com/capacity'
summary:
  en: >-
    The pod cannot be scheduled, likely because kube-scheduler is not configured for TopoLVM's
    scheduler extender.
  ja: Pod をスケジュールできません。kube-scheduler に TopoLVM のスケジューラー拡張が設定されていない可能性があります。
explanation:
  en: >-
    TopoLVM's webhook adds a capacity resource to the pod so that the extender is called. No node
    offers that resource, so kube-scheduler rejects every node unless it is configured to ignore the
    resource. The message is not about disk space.
  ja: TopoLVM の Webhook は、拡張が呼び出されるよう Pod に capacity リソースを追加します。このリソースを持つノードはないため、無視する設定がないと kube-scheduler はすべてのノードを除外します。ディスクの空き容量とは関係ありません。
confirm:
  command: kubectl get pods -n kube-system -l component=kube-scheduler -o yaml | grep -e --config
  en: >-
    Check whether kube-scheduler has a --config flag. If there is no output, it likely has no
    extender configuration. Managed control planes do not show the kube-scheduler pod.
  ja: 何も出力されなければ、拡張は設定されていないと考えられます。マネージドのコントロールプレーンでは、この Pod は表示されません。
fix:
  en: Switch to storage capacity tracking in TopoLVM's chart, then replace the Pending pod.
  ja: TopoLVM のチャートでストレージ容量の追跡に切り替え、Pending の Pod を置き換えます。
  yaml: |
    # values.yaml
    controller:
      storageCapacityTracking:
        enabled: true
    scheduler:
      enabled: false
    webhook:
      podMutatingWebhook:
        enabled: false
sources:
  - https://github.com/topolvm/topolvm/issues/235
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/docs/topolvm-scheduler.md
examples:
  - >-
    0/6 nodes are available: 6 Insufficient topolvm.cybozu.com/capacity.
near_misses:
  - >-
    0/3 nodes are available: 3 Insufficient memory.
