title: failed to provision volume … invalid character '<' looking for beginning of value
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*invalid character ''*'' looking for beginning of value'
summary:
  en: >-
    The provisioner cannot parse a reply, likely because the storage API or a proxy returned an
    error page instead of JSON.
  ja: ストレージの API やプロキシが JSON ではなくエラーページを返したため、プロビジョナーが応答を解析できない可能性があります。
explanation:
  en: >-
    The quoted character is the first character of the reply, and < indicates HTML. The real error
    is hidden, and is often a rejected login, a wrong URL or an unsupported API version. Malformed
    JSON in the driver's Secret or configuration causes the same message.
  ja: 引用された文字は応答の先頭の文字で、< は HTML を示します。本当のエラーは隠れており、多くはログインの拒否、URL の誤り、未対応の API バージョンです。ドライバーの Secret や設定の JSON が不正な場合も同じメッセージになります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Check the status of the request in the storage system's access log. Use the command to find the
    endpoint or its Secret.
  ja: エンドポイントかその Secret を調べ、ストレージシステムのアクセスログでリクエストのステータスを確認します。
fix:
  en: >-
    Correct the API's protocol, host, port and credentials in the driver's configuration, and use a
    driver version that supports the storage system's release.
  ja: ドライバーの設定で API のプロトコル、ホスト、ポート、認証情報を修正し、ストレージシステムのリリースに対応するバージョンのドライバーを使います。
sources:
  - https://github.com/nmaupu/freenas-provisioner/issues/31
  - https://github.com/nmaupu/freenas-provisioner/issues/19
  - https://github.com/kubernetes-retired/external-storage/issues/761
examples:
  - >-
    failed to provision volume with StorageClass "fast": invalid character '<' looking for beginning
    of value
near_misses:
  - >-
    error: invalid character '<' looking for beginning of value
