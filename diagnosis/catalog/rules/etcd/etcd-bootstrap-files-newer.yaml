title: newer than datastore and could cause cluster outage
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'newer than datastore and could cause'
summary:
  en: >-
    k3s or RKE2 does not start because certificate or credential files on disk are newer than the
    copies in its datastore.
  ja: ディスク上の証明書や認証情報のファイルがデータストア内のコピーより新しいため、k3s または RKE2 が起動しません。
explanation:
  en: >-
    The server compares these files with the datastore at startup. They differ after a snapshot is
    restored on a server that already generated its own files, or after the files are changed by
    hand.
  ja: サーバーは起動時にこれらのファイルをデータストアと比較します。独自のファイルを生成済みのサーバーにスナップショットを復元した場合や、ファイルを手動で変更した場合に不一致が起こります。
confirm:
  command: ls -l FILE
  en: >-
    On the server, check when each file in the message last changed. Replace FILE with the file's
    path.
  ja: メッセージにある各ファイルを指定してサーバーで実行し、変更された日時を確認します。
fix:
  en: >-
    Move only the files that the message lists to a backup directory, and restart the service. It
    recreates them from the datastore.
  ja: メッセージにあるファイルだけをバックアップ用のディレクトリに移し、サービスを再起動します。ファイルはデータストアから再作成されます。
risk:
  en: >-
    Keep any certificate or credential files that you move aside. If they hold a newer encryption
    key or CA, Secrets or certificates may depend on them.
  ja: 証明書や認証情報のファイルを移動する場合は、削除せずに保管してください。新しい暗号化キーや CA が含まれる場合、Secret や証明書がそれに依存していることがあります。
lesson: quorum
sources:
  - https://github.com/rancher/rke2/issues/1916
examples:
  - >-
    newer than datastore and could cause cluster outage. Remove the file from disk and restart to be
    recreated from datastore.
near_misses:
  - >-
    Managed etcd cluster bootstrap already complete and initialized
