operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'is attached to the wrong droplet'
summary:
  en: The DigitalOcean volume cannot be attached because it is still attached to another Droplet.
  ja: DigitalOcean のボリュームが別の Droplet にアタッチされたままのため、アタッチできません。
explanation:
  en: >-
    The error clears if a detach is in progress. It persists if Kubernetes lost track of the old
    attachment, or if the volume was attached by hand or by another cluster.
  ja: デタッチの途中なら自然に解消します。Kubernetes が以前のアタッチを把握していない場合や、手動または別のクラスターでアタッチされた場合は解消しません。
confirm:
  command: doctl compute droplet get DROPLET_ID
  en: >-
    Check whether the other Droplet is running and is a node of this cluster. Replace DROPLET_ID
    with the number in the message.
  ja: DROPLET_ID はメッセージにある数字です。その Droplet が稼働中か、このクラスターのノードかを確認します。
fix:
  en: >-
    Stop any pod that uses the volume on that Droplet. If the Droplet is off or has unmounted the
    volume, run doctl compute volume-action detach.
  ja: その Droplet でボリュームを使っている Pod を停止する。Droplet が停止済みかアンマウント済みであれば、doctl compute volume-action detach を実行します。
risk:
  en: >-
    Detaching a disk that is still mounted can corrupt its data. First make sure that the old
    machine is powered off or has unmounted it, and back up the disk if you can.
  ja: マウント中のディスクをデタッチすると、データが破損するおそれがあります。先に、元のマシンが停止済みかアンマウント済みであることを確認し、可能ならディスクをバックアップしてください。
lesson: node-failure
sources:
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = FailedPrecondition desc =
    volume "0468c53e" is attached to the wrong droplet (123456), detach the volume to fix it
near_misses:
  - >-
    level=info msg="volume is already attached" droplet_id=123456
