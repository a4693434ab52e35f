operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'is already attached to linode'
summary:
  en: The Linode volume cannot be attached because it is still attached to another Linode.
  ja: Linode のボリュームが別の Linode にアタッチされたままのため、アタッチできません。
explanation:
  en: >-
    The error clears if a detach is in progress. It persists if a pod on the old node still uses the
    volume, or if the volume was attached outside this cluster.
  ja: デタッチの途中なら自然に解消します。元のノードの Pod がまだ使っている場合や、このクラスターの外でアタッチされた場合は解消しません。
confirm:
  command: linode-cli volumes list
  en: Find the volume ID in the message, and check which Linode it is attached to.
  ja: メッセージにあるボリューム ID を探し、アタッチ先の Linode を確認します。
fix:
  en: >-
    Stop any pod that uses the volume on the other Linode. If that Linode is powered off or has
    unmounted the volume, run linode-cli volumes detach with the volume ID from the message.
  ja: その Linode でボリュームを使っている Pod を停止する。Linode が停止済みかアンマウント済みであれば、メッセージのボリューム ID を指定して linode-cli volumes detach を実行します。
risk:
  en: >-
    Detaching a disk that is still mounted can corrupt its data. First make sure that the old
    machine is powered off or has unmounted it, and back up the disk if you can.
  ja: マウント中のディスクをデタッチすると、データが破損するおそれがあります。先に、元のマシンが停止済みかアンマウント済みであることを確認し、可能ならディスクをバックアップしてください。
lesson: node-failure
sources:
  - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/internal/driver/errors.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = AlreadyExists desc = volume
    1234 is already attached to linode 5678
near_misses:
  - >-
    max number of volumes (7) already attached to instance
