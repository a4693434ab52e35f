title: failed calling webhook "pvc-hook.topolvm.io"
operation: apply
persistence: unknown
confidence: likely
patterns:
  - 'failed calling webhook*-hook.topolvm.'
summary:
  en: >-
    Pods or PVCs are rejected, likely because TopoLVM's controller is down or its webhook
    certificate is not valid.
  ja: Pod や PVC の作成が拒否されています。TopoLVM のコントローラーが停止しているか、Webhook の証明書が無効な可能性があります。
explanation:
  en: >-
    The API server calls this webhook for new pods or PVCs, even those that do not use TopoLVM.
    Unless TopoLVM's namespace is exempt, the webhook also blocks the controller's own pods, so the
    controller cannot recover.
  ja: API サーバーは、TopoLVM を使わないものも含め、新しい Pod や PVC ごとにこの Webhook を呼び出します。TopoLVM の namespace を除外していないと、コントローラー自身の Pod も作成できず、復旧しません。
confirm:
  command: kubectl get pods,endpoints -n topolvm-system
  en: >-
    Check that the controller pod is ready and has an endpoint. Replace topolvm-system if TopoLVM
    runs in another namespace.
  ja: TopoLVM の Namespace が異なる場合は置き換えます。コントローラーとそのエンドポイントの準備ができているか確認します。
fix:
  en: >-
    Label the TopoLVM, cert-manager and kube-system namespaces with topolvm.io/webhook=ignore
    (topolvm.cybozu.com/webhook on legacy installations). For an x509 error, make sure that
    cert-manager is running so that it issues the certificate. Use the image version that matches
    the chart.
  ja: TopoLVM、cert-manager、kube-system の namespace に topolvm.io/webhook=ignore(旧名のインストールでは topolvm.cybozu.com/webhook)のラベルを付けます。x509 エラーの場合は、cert-manager を動かして証明書を発行させます。イメージはチャートに対応するバージョンを使います。
risk:
  en: >-
    Exempting a namespace from the webhook means that its pods are scheduled without TopoLVM's
    capacity check.
  ja: Namespace を Webhook の対象外にすると、その Pod は TopoLVM の容量を考慮せずにスケジュールされます。
sources:
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/docs/getting-started.md
  - https://github.com/topolvm/topolvm/issues/395
  - https://github.com/topolvm/topolvm/issues/721
  - https://github.com/topolvm/topolvm/issues/1157
examples:
  - >-
    Warning FailedCreate 18s (x6 over 2m48s) replicaset-controller Error creating: Internal error
    occurred: failed calling webhook "pod-hook.topolvm.cybozu.com": Post
    "https://topolvm-controller.topolvm-system.svc:443/pod/mutate?timeout=30s": context deadline
    exceeded
  - >-
    Internal error occurred: failed calling webhook "pvc-hook.topolvm.io": failed to call webhook:
    the server could not find the requested resource
near_misses:
  - >-
    failed calling webhook "webhook.cert-manager.io": context deadline exceeded
