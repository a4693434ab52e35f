title: Failed to start up WiredTiger under any compatibility version
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'WiredTiger under any compatibility version'
  - 'mongod.lock (Operation not permitted)'
  - 'WiredTiger.lock: handle-open: open: Invalid argument'
summary:
  en: >-
    MongoDB cannot open its data files, likely because of an unsuitable filesystem, wrong file
    ownership or a version change.
  ja: MongoDB がデータファイルを開けません。ファイルシステムが適していないか、ファイルの所有者かバージョンの変更が原因の可能性があります。
explanation:
  en: >-
    The message suggests an upgrade or downgrade, but it also follows other errors. SMB shares such
    as Azure Files, EFS access points and folders shared from a desktop often cause it, as does a
    PVC kept from another release.
  ja: メッセージはアップグレードやダウングレードを示唆しますが、ほかのエラーの後にも出力されます。Azure Files などの SMB 共有、EFS アクセスポイント、デスクトップから共有したフォルダー、別のリリースから残った PVC がよくある原因です。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --previous | grep -i wiredtiger
  en: >-
    Check the first WiredTiger error in the log. If it says "Operation not permitted", suspect the
    filesystem or the files' owner.
  ja: 最初のエラーを確認します。Operation not permitted なら、ファイルシステムか所有者が原因です。
fix:
  en: >-
    Use block storage, and make MongoDB's user the owner of the files. If the image changed,
    snapshot the volume and return to the version that wrote the data.
  ja: ブロックストレージを使い、MongoDB のユーザーをファイルの所有者にします。イメージを変更していた場合は、ボリュームのスナップショットを取り、データを書き込んだバージョンに戻します。
risk:
  en: If you move to a new volume, it starts empty. Keep the old PVC until its data is migrated.
  ja: 新しいボリュームは空の状態で始まります。データを移行するまで古い PVC は残してください。
sources:
  - https://github.com/bitnami/charts/issues/827
  - https://github.com/bitnami/charts/issues/15327
  - https://github.com/bitnami/charts/issues/8350
  - https://github.com/Gradiant/5g-charts/issues/125
  - https://github.com/bitnami/bitnami-docker-mongodb/issues/306
  - https://github.com/helm/charts/issues/10572
examples:
  - >-
    Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported
    upgrade or downgrade.
  - >-
    Unable to create/open the lock file: /bitnami/mongodb/data/db/mongod.lock (Operation not
    permitted)
  - >-
    file, 715: /data/db/WiredTiger.lock: handle-open: open: Invalid argument
near_misses:
  - >-
    "msg":"Opening WiredTiger"
