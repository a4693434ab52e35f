title: failed calling webhook "admission-webhook.openebs.io"
operation: apply
persistence: unknown
confidence: likely
patterns:
  - 'failed calling webhook "admission-webhook.openebs.io"'
  - 'failed calling webhook "admission-webhook.cstor.openebs.io"'
summary:
  en: >-
    The PVC request was rejected, likely because OpenEBS's admission webhook is unreachable or left
    over from an old installation.
  ja: PVC へのリクエストが拒否されました。OpenEBS の Admission Webhook に到達できないか、以前のインストールの設定が残っている可能性があります。
explanation:
  en: >-
    The API server calls this webhook when PVCs are created or deleted. The call fails if the
    admission server is down or uninstalled, a proxy or firewall blocks it, or its certificate no
    longer matches. Jiva and cStor were retired in OpenEBS 4.0, so plan a migration to Mayastor or
    Local PV.
  ja: API サーバーは PVC の作成時と削除時にこの Webhook を呼び出します。Admission サーバーが停止またはアンインストールされている場合、プロキシやファイアウォールに遮断されている場合、証明書が一致しない場合に失敗します。Jiva と cStor は OpenEBS 4.0 で廃止されたため、Mayastor または Local PV への移行を計画してください。
confirm:
  command: kubectl get pods,endpoints -n openebs | grep admission
  en: >-
    Check whether the admission server has a ready pod and an endpoint. If not, nothing serves the
    webhook.
  ja: Ready な Pod やエンドポイントがなければ、Webhook に応答するものがありません。
fix:
  en: >-
    Get the admission server running and reachable from the API server. For an x509 error, restart
    the admission server. If the API server uses a proxy, add .svc to its no_proxy. If OpenEBS was
    uninstalled, delete its leftover ValidatingWebhookConfiguration.
  ja: Admission サーバーを起動して API サーバーから到達できるようにします。x509 エラーの場合は、Admission サーバーを再起動します。API サーバーがプロキシを使う場合は、no_proxy に .svc を追加します。OpenEBS をアンインストール済みの場合は、残っている ValidatingWebhookConfiguration を削除します。
risk:
  en: >-
    Changing no_proxy restarts the API server. If you delete the webhook configuration, nothing
    blocks the deletion of volumes that have clones. Save the configuration first.
  ja: no_proxy を変更すると API サーバーが再起動します。Webhook がないと、クローンを持つボリュームの削除を防げなくなります。先に設定を保存してください。
sources:
  - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/versioned_docs/version-3.10.x/troubleshooting/volume-provisioning.md
  - https://github.com/openebs/openebs/issues/3709
examples:
  - >-
    Error from server (InternalError): Internal error occurred: failed calling webhook
    "admission-webhook.openebs.io": Post
    https://admission-server-svc.openebs.svc:443/validate?timeout=30s: Bad Gateway
near_misses:
  - >-
    failed calling webhook "webhook.cert-manager.io"
