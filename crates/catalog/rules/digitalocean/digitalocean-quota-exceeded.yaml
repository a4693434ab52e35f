operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'volume limit has been reached. Please contact support'
  - 'volume limit (*) has been reached'
  - 'volume/snapshot capacity limit exceeded'
summary:
  en: >-
    DigitalOcean rejected the request because the account's limit on volumes or volume capacity has
    been reached.
  ja: アカウントのボリューム数または容量の上限に達したため、DigitalOcean が要求を拒否しました。
explanation:
  en: >-
    The limits apply to all volumes in the DigitalOcean account, including those left over from
    deleted clusters. Snapshots also count toward the capacity limit. When that limit is reached,
    volumes cannot be expanded either.
  ja: 上限はチーム全体に適用され、削除済みクラスターの残ったボリュームも含みます。容量の上限にはスナップショットも計上され、拡張も妨げられます。
confirm:
  command: doctl compute volume list
  en: Check the number and total size of the volumes, and look for ones that no PV refers to.
  ja: ボリュームの数と合計サイズを確認し、どの PV も参照していないものを探します。
fix:
  en: >-
    Ask DigitalOcean support to raise the limit, or remove volumes and snapshots that are no longer
    needed.
  ja: DigitalOcean のサポートに上限の引き上げを依頼するか、不要なボリュームとスナップショットを削除する。
risk:
  en: >-
    If you remove a volume, its data is destroyed. An unattached volume may still belong to a PV, so
    check that it is unused and back it up first. Additional volumes increase your bill.
  ja: ストレージを増やすと料金も増えます。ボリュームを削除するとデータは失われます。アタッチされていないボリュームも PV が使っていることがあるため、先に確認してバックアップしてください。
lesson: volumes
sources:
  - https://github.com/digitalocean/csi-digitalocean/issues/128
  - https://github.com/digitalocean/csi-digitalocean/issues/476
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = ResourceExhausted
    desc = volume limit (7) has been reached. Current number of volumes: 7. Please contact support.
near_misses:
  - >-
    cannot attach more volumes to the Droplet
