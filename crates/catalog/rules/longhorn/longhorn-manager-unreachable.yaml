operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed calling webhook "validator.longhorn.io"'
  - 'failed calling webhook "mutator.longhorn.io"'
  - 'conversion webhook for longhorn.io/*failed'
  - 'webhook service is not accessible on cluster after'
  - 'conversion webhook service is not accessible after'
  - 'admission webhook service is not accessible after'
  - 'Failed to initialize Longhorn API client'
  - 'longhorn-backend:9500/v1*dial tcp'
  - 'longhorn-backend:9500/v1*Client.Timeout exceeded'
  - 'lookup longhorn-backend'
summary:
  en: >-
    Longhorn's API or webhook is unreachable, likely because of DNS, a firewall or the pod network,
    or because no longhorn-manager is ready.
  ja: Longhorn の API または Webhook に接続できません。DNS、ファイアウォール、Pod ネットワークの問題か、Ready な longhorn-manager がない可能性があります。
explanation:
  en: >-
    longhorn-manager serves longhorn-backend and the webhooks. Brief failures after an installation
    or reboot are normal. Disabled hairpin mode or an HTTP proxy on the API server can also block
    the webhooks. If the message says "service not found", a webhook configuration remains without
    its Service, often after an incomplete uninstall.
  ja: longhorn-backend と Webhook は longhorn-manager が提供します。インストールや再起動の直後の一時的な失敗は正常です。ヘアピンモードの未設定や API サーバーの HTTP プロキシも Webhook への接続を妨げます。"service not found" は、不完全なアンインストールなどで Webhook の設定だけが残っていることを示します。
confirm:
  command: kubectl get endpoints -n longhorn-system
  en: >-
    Check whether the Service in the message has endpoints. If it does, suspect DNS or the network.
    If it does not, read the longhorn-manager log.
  ja: メッセージにある Service にアドレスがあれば、DNS かネットワークを疑います。なければ longhorn-manager のログを確認します。
fix:
  en: >-
    Fix CoreDNS if the name does not resolve. Open the CNI's overlay ports between nodes, and allow
    TCP 9500-9502 to the manager pods from within the cluster, including the API server. Add .svc to
    the API server's NO_PROXY. If the Service is missing, reapply the same Longhorn version.
  ja: 名前を解決できない場合は CoreDNS を修正する。ノード間で CNI のオーバーレイ用ポートを開き、API サーバーを含むクラスター内から manager Pod への TCP 9500-9502 を許可します。API サーバーの NO_PROXY には .svc を追加します。Service がなければ、同じバージョンの Longhorn を再適用します。
risk:
  en: >-
    Do not uninstall Longhorn or delete its CRDs, because that deletes the volumes. Never expose
    Longhorn's unauthenticated API (port 9500) outside the cluster. Changing the API server's
    NO_PROXY variable restarts the API server. If you reapply Longhorn's chart, keep your existing
    Helm values.
  ja: ボリュームが削除されるため、Longhorn のアンインストールや CRD の削除はしないでください。Longhorn の API(ポート 9500)には認証がないため、クラスターの外には公開しないでください。API サーバーの NO_PROXY を変更すると API サーバーが再起動します。チャートを再適用する場合は、既存の Helm の値を使ってください。
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-manager-stuck-in-crash-loop-state-due-to-inaccessible-webhook.md
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/webhook/webhook.go
  - https://github.com/longhorn/longhorn/issues/7100
  - https://github.com/longhorn/longhorn/issues/10907
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-dns-resolution-failed.md
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/manager.go
  - https://github.com/longhorn/longhorn/issues/11317
examples:
  - >-
    Error starting manager: upgrade API version failed: cannot create CRDAPIVersionSetting: Internal
    error occurred: failed calling webhook "validator.longhorn.io": failed to call webhook: Post
    "https://longhorn-admission-webhook.longhorn-system.svc:9502/v1/webhook/validaton?timeout=10s":
    Forbidden
  - >-
    Failed to initialize Longhorn API client: Get "http://longhorn-backend:9500/v1": dial tcp:
    lookup longhorn-backend: i/o timeout
near_misses:
  - >-
    level=info msg="conversion webhook service is now accessible"
  - >-
    Body: [code=Server Error] from [http://longhorn-backend:9500/v1/volumes/pvc-01c3?action=attach]
