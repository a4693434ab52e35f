operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'failed to publish volume: volume is attached'
summary:
  en: The Hetzner Cloud volume cannot be attached because it is still attached to another server.
  ja: Hetzner Cloud のボリュームが別のサーバーにアタッチされたままのため、アタッチできません。
explanation:
  en: >-
    The error clears once the old server's detach finishes. It persists if that server stays locked
    by another action, or if the volume was attached outside this cluster.
  ja: 元のサーバーでデタッチが完了すれば解消します。そのサーバーが別の操作でロックされたままの場合や、このクラスターの外でアタッチされた場合は解消しません。
confirm:
  command: hcloud volume list
  en: Find the volume by its PV name, and check which server it is attached to.
  ja: PV の名前でボリュームを探し、アタッチ先のサーバーを確認します。
fix:
  en: >-
    Stop any pod that uses the volume on the old server, and wait for the detach. If that server is
    powered off or has unmounted the volume, run hcloud volume detach.
  ja: そのサーバーでボリュームを使っている Pod を停止し、デタッチを待つ。サーバーが停止済みかアンマウント済みであれば、hcloud volume detach を実行します。
risk:
  en: >-
    Detaching a volume that is still mounted can corrupt its data. First make sure that the old
    server is powered off or has unmounted it, and back up the volume if you can.
  ja: マウント中のディスクをデタッチすると、データが破損するおそれがあります。先に、元のマシンが停止済みかアンマウント済みであることを確認し、可能ならディスクをバックアップしてください。
lesson: node-failure
sources:
  - https://github.com/hetznercloud/csi-driver/issues/1155
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = FailedPrecondition desc =
    failed to publish volume: volume is attached
near_misses:
  - >-
    failed to publish volume: server is locked
