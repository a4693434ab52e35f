title: failed calling webhook "validation-webhook.snapshot.storage.k8s.io"
operation: apply
persistence: unknown
confidence: certain
patterns:
  - 'failed calling webhook "validation-webhook.snapshot.storage.k8s.io"'
  - 'failed calling webhook*snapshot-validation-service'
summary:
  en: >-
    The snapshot request was rejected because the API server cannot call the snapshot validation
    webhook.
  ja: API サーバーがスナップショットの検証 Webhook を呼び出せないため、スナップショットのリクエストが拒否されました。
explanation:
  en: >-
    The webhook's pod is not ready, its certificate is invalid, or the control plane cannot reach
    it. Its ValidatingWebhookConfiguration can also remain after the webhook was uninstalled.
    external-snapshotter deprecated this webhook in v8.0 and removed it in v8.2.
  ja: Webhook の Pod が Ready でないか、証明書が無効か、コントロールプレーンから到達できません。Webhook のアンインストール後に ValidatingWebhookConfiguration だけが残っていることもあります。この Webhook は external-snapshotter v8.0 で非推奨になり、v8.2 で削除されました。
confirm:
  command: kubectl get pods,services -A | grep snapshot
  en: Check that the Service in the error exists and that its pod is Ready.
  ja: エラー中の Service が存在し、その Pod が Ready であることを確認します。
fix:
  en: >-
    external-snapshotter v8.2 removed the webhook (see its changelog at
    https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/CHANGELOG/CHANGELOG-8.2.md
    for the effects). With that version or later, or if the webhook was uninstalled, save the
    leftover ValidatingWebhookConfiguration and then delete it. Otherwise, restore the webhook's
    pod, certificate or network path.
  ja: この Webhook は external-snapshotter v8.2 で廃止されました。影響は変更履歴 https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/CHANGELOG/CHANGELOG-8.2.md を参照してください。v8.2 以降の場合や Webhook をアンインストール済みの場合は、残っている ValidatingWebhookConfiguration を保存してから削除します。それ以外の場合は、Webhook の Pod、証明書、ネットワーク経路を復旧します。
risk:
  en: >-
    Deleting the ValidatingWebhookConfiguration can let the API server accept invalid snapshot
    objects.
  ja: Webhook がないと、不正なスナップショットのオブジェクトが受け付けられることがあります。
sources:
  - https://github.com/kubermatic/kubermatic/issues/15507
  - https://github.com/kubermatic/kubermatic/issues/12891
  - https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/CHANGELOG/CHANGELOG-8.2.md
examples:
  - >-
    Internal error occurred: failed calling webhook "validation-webhook.snapshot.storage.k8s.io":
    failed to call webhook: Post
    "https://snapshot-validation-service.kube-system.svc:443/volumesnapshot?timeout=2s": No agent
    available
near_misses:
  - >-
    failed calling webhook "ipaddresspoolvalidationwebhook.metallb.io"
