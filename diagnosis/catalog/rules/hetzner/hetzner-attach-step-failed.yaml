title: Volume assigning step has failed
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'Volume assigning step has failed'
  - 'Volume assigning failed. Power off and back on the server'
summary:
  en: >-
    The Hetzner Cloud volume could not be attached, likely because of a fault on Hetzner's side that
    requires powering the server off and on.
  ja: Hetzner Cloud のボリュームをアタッチできません。サーバーの電源の入れ直しが必要な、Hetzner 側の障害の可能性があります。
explanation:
  en: >-
    The Hetzner API accepted the request but could not attach the disk to the running server. This
    is reported mostly after many attach and detach operations on one server.
  ja: Hetzner の API はリクエストを受け付けましたが、稼働中のサーバーにディスクをアタッチできませんでした。1 台のサーバーでアタッチとデタッチを繰り返した後に多く報告されています。
confirm:
  command: hcloud volume describe VOLUME_ID
  en: >-
    Check that the volume is not attached to any server. Use the PV's volumeHandle (VOLUME_ID).
  ja: PV の volumeHandle(VOLUME_ID)を指定します。サーバーにアタッチされていないことを確認します。
fix:
  en: >-
    If retries fail, drain the node, then shut down and start the server in the Hetzner Console; a
    reboot may not be enough. Uncordon the node afterward. Contact Hetzner support if the error
    recurs.
  ja: 再試行でも失敗する場合は、ノードをドレインし、Hetzner Console でサーバーを停止してから起動します。再起動だけでは解消しないことがあります。起動したら、ノードを uncordon します。再発する場合は Hetzner のサポートに連絡します。
  by_hand: [drain-node]
risk:
  en: >-
    Draining the node evicts its pods and deletes their emptyDir data. Stopping a control plane node
    can cost etcd its quorum, so check the other etcd members first.
  ja: ドレインするとノードの Pod が退避され、emptyDir のデータが消去されます。コントロールプレーンのノードを停止すると etcd がクォーラムを失うことがあるため、先にほかのメンバーを確認してください。
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/issues/6
  - https://github.com/hetznercloud/csi-driver/issues/118
  - https://github.com/hetznercloud/csi-driver/issues/281
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = failed to
    publish volume: Volume assigning step has failed due to an unknown error. (unknown_error)
near_misses:
  - >-
    failed to publish volume: server is locked
