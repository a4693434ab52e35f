title: 'cannot destroy …: dataset is busy'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'resource busy'
  - 'target is busy'
  - 'dataset is busy'
  - 'volume is busy'
  - 'server is locked'
  - 'volume is locked'
  - 'failed to acquire lock'
  - 'already has a pending event'
  - 'ResourceInUse'
  - 'resource temporarily unavailable'
  - 'conflict with a concurrent request'
  - 'while it is in task_state'
unless:
  - 'mount error('
  - 'already attached'
  - 'attached to another'
  - 'in use by the system'
  - 'mount point busy'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
summary:
  en: >-
    The volume or node is busy or locked, likely because another operation or process is still using
    it.
  ja: ボリュームまたはノードが使用中かロックされています。別の操作やプロセスがまだ使っている可能性があります。
explanation:
  en: >-
    Storage systems often allow one action at a time on a volume or server, so a backup, snapshot or
    attach blocks the next until it ends. On a node, a process, a leftover mount or multipathd can
    hold the device. An interrupted operation can leave a stale lock.
  ja: 多くのストレージシステムでは、1 つのボリュームやサーバーに同時に 1 つの操作しか行えないため、バックアップ、スナップショット、アタッチが終わるまで次の操作は待たされます。ノードでは、プロセス、残ったマウント、multipathd がデバイスをつかんでいることがあります。中断された操作のロックが残る場合もあります。
confirm:
  command: lsof FAILED_PATH
  en: >-
    As root on the node, check which process uses the volume. Replace FAILED_PATH with the path or
    device in the error. If the error names neither, check the storage system for tasks and locks.
  ja: エラーにあるパスやデバイスを指定して、ノードで root として実行します。パスがない場合は、ストレージシステムで実行中のタスクやロックを探します。
fix:
  en: >-
    Wait a few minutes while Kubernetes retries. If the error persists, stop the process or task
    that holds the volume, or have the storage administrator release the lock.
  ja: Kubernetes が再試行するので、数分待ちます。続く場合は、ボリュームを使っているプロセスやタスクを停止するか、ストレージの管理者にロックの解除を依頼します。
risk:
  en: >-
    Releasing a lock while its holder is still writing can corrupt the volume. First make sure that
    the holder has stopped.
  ja: ロックの保持者がまだ書き込んでいる間に解除すると、ボリュームが破損することがあります。先に停止していることを確認してください。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/controller-zfs/index.js
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283de556eac2cd6e41da844d51993f1e247f/driver/controller.go
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b2b8ebdf15bb580677d57faeca91c5d5cb/CHANGELOG.md
  - https://github.com/kubernetes/cloud-provider-openstack/issues/1248
  - https://github.com/kubernetes/kubernetes/issues/50150
examples:
  - >-
    Warning VolumeFailedDelete rpc error: code = Internal desc = cannot destroy tank/pvc-3f1a:
    dataset is busy
  - >-
    AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = Internal desc =
    {"conflictingRequest": {"message": "Cannot 'attach_volume' instance b2f7 while it is in
    task_state resize_finish", "code": 409}}
  - >-
    AttachVolume.Attach failed for volume "pvc-1" : Code="Conflict" Message="The request failed due
    to conflict with a concurrent request."
near_misses:
  - >-
    rm: cannot remove '/data': Device or resource busy
causes:
  - id: digitalocean-droplet-busy
    driver: digitalocean
    title: Droplet already has a pending event
    operation: attach
    persistence: transient
    confidence: certain
    fault: busy
    patterns:
      - '/v2/volumes/*Droplet already has a pending event'
      - 'failed for volume*Droplet already has a pending event'
      - 'rpc error*Droplet already has a pending event'
    summary:
      en: The DigitalOcean volume is waiting because another action is still running on the Droplet.
      ja: Droplet で別の操作が実行中のため、DigitalOcean のボリュームの操作が待たされています。
    confirm:
      command: kubectl describe pod POD_NAME -n NAMESPACE
      en: Check the pod's events. A later SuccessfulAttachVolume event shows that a retry succeeded.
      ja: 後に SuccessfulAttachVolume イベントがあれば、再試行は成功しています。
    fix:
      en: >-
        Wait for the retry. If the action stays pending for many minutes, contact DigitalOcean
        support.
      ja: 再試行を待ちます。操作が長時間終わらない場合は DigitalOcean のサポートに問い合わせます。
    sources:
      - https://github.com/digitalocean/csi-digitalocean/pull/61
      - https://github.com/StackPointCloud/digitalocean-flex-volume/issues/1
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : attach command failed, status: Failure,
        reason: POST https://api.digitalocean.com/v2/volumes/46583b84/actions: 422 Droplet already
        has a pending event.
    near_misses:
      - >-
        POST https://api.digitalocean.com/v2/droplets/1234/actions: 422 Droplet already has a
        pending event.
  - id: hetzner-server-locked
    driver: hetzner
    title: 'failed to publish volume: server is locked'
    operation: attach
    persistence: transient
    confidence: certain
    fault: busy
    patterns:
      - 'failed to publish volume: server is locked'
      - 'failed to attach volume*because server is locked'
    summary:
      en: >-
        The Hetzner Cloud volume is waiting to be attached because another action has locked the
        server.
      ja: 別の操作がサーバーをロックしているため、Hetzner Cloud のボリュームがアタッチを待っています。
    confirm:
      command: kubectl describe pod POD_NAME -n NAMESPACE
      en: Look for a later SuccessfulAttachVolume event, which shows that a retry succeeded.
      ja: 後に SuccessfulAttachVolume イベントがあれば、再試行は成功しています。
    fix:
      en: Wait for the retry. If the server stays locked for many minutes, contact Hetzner support.
      ja: 再試行を待ちます。ロックが長時間続く場合は Hetzner のサポートに問い合わせます。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/418
      - https://github.com/hetznercloud/csi-driver/issues/66
    examples:
      - >-
        AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Unavailable desc =
        failed to publish volume: server is locked
    near_misses:
      - >-
        failed to unpublish volume: server is locked
