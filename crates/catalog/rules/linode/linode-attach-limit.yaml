operation: attach
persistence: unknown
confidence: certain
fault: volume-limit
patterns:
  - 'max number of volumes*already attached to instance'
summary:
  en: >-
    The Linode volume cannot be attached because the instance has reached its limit of disks and
    volumes.
  ja: インスタンスがディスクとボリュームの数の上限に達したため、Linode のボリュームをアタッチできません。
explanation:
  en: >-
    The limit depends on the plan's memory and ranges from 8 devices (plans with up to 8 GB) to 64.
    The instance's own disks also count toward the limit, but older driver versions did not subtract
    them.
  ja: 上限はメモリ量で決まり、8 GB までのプランでは 8 個、最大で 64 個です。インスタンス自身のディスクも含まれますが、古いドライバーはその分を差し引いていませんでした。
confirm:
  command: linode-cli volumes list
  en: Count the volumes that are attached to the node's Linode ID.
  ja: ノードの Linode ID にアタッチされているボリュームを数えます。
fix:
  en: >-
    Move the pod to a node with fewer volumes, or use a plan with at least 16 GB of memory. Upgrade
    the driver so that it reports the correct limit.
  ja: Pod をボリュームの少ないノードに移動するか、メモリが 16 GB 以上のプランを使う。正しい上限が報告されるよう、ドライバーをアップグレードします。
risk:
  en: >-
    Moving a pod restarts it. Larger Linode plans and additional nodes cost more.
  ja: Pod を移動すると再起動が発生します。Linode のプランを大きくしたりノードを追加したりすると、料金が増えます。
lesson: volumes
sources:
  - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/internal/driver/errors.go
  - https://github.com/linode/linode-blockstorage-csi-driver/blob/def6be4/docs/deployment.md
  - https://github.com/linode/linode-blockstorage-csi-driver/pull/184
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = ResourceExhausted desc =
    max number of volumes (7) already attached to instance
near_misses:
  - >-
    volume 1234 is already attached to linode 5678
