title: record diskUUID doesn't match the one on the disk
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'record diskUUID doesn''t match the one on the disk'
  - 'cannot find disk config file, maybe due to a mount error'
  - 'has changed file system, please mount it back'
summary:
  en: >-
    Longhorn does not recognize a data disk, likely because the disk is not mounted at its path or
    was replaced.
  ja: Longhorn がデータディスクを認識できません。ディスクが所定のパスにマウントされていないか、交換された可能性があります。
explanation:
  en: >-
    Longhorn identifies each disk by the UUID in longhorn-disk.cfg. If the disk is not mounted, the
    node was reinstalled or the filesystem was recreated, the path no longer has the recorded UUID,
    so the replicas there are unusable.
  ja: Longhorn は longhorn-disk.cfg の UUID でディスクを識別します。マウント漏れ、ノードの再インストール、ファイルシステムの再作成の後はパスに記録済みの UUID がなくなり、そこにあるレプリカを使えません。
confirm:
  command: findmnt -T /var/lib/longhorn
  en: >-
    On the node, check that the intended device is mounted at the disk path. Replace
    /var/lib/longhorn with the path in the message.
  ja: メッセージにあるディスクのパスを指定してノードで実行し、意図したデバイスが表示されるかを確認します。
fix:
  en: Mount the original disk at the path in the message, and add it to /etc/fstab by UUID.
  ja: 元のディスクをメッセージのパスにマウントし、UUID で /etc/fstab に追加します。
then:
  - en: >-
      If the disk was replaced, first check that each volume on it has a healthy replica elsewhere,
      and back those volumes up.
    ja: ディスクを交換した場合は、まず、そのディスク上の各ボリュームに正常なレプリカがほかにあることを確認し、バックアップします。
  - en: >-
      In the Longhorn UI, disable scheduling on the old disk, and evict or delete its replicas and
      backing images, including failed ones. Only then can you remove the disk and add the new one.
    ja: Longhorn UI で古いディスクのスケジューリングを無効にし、そのレプリカとバッキングイメージを、故障したものも含めて退避または削除します。その後で初めて、ディスクを外して新しいディスクを追加できます。
    risky: true
risk:
  en: Deleting a volume's last replica loses its data.
  ja: ボリュームの最後のレプリカを削除すると、データが失われます。
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/node_controller.go
  - https://github.com/longhorn/longhorn/issues/626
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.13.0/nodes-and-volumes/nodes/multidisk.md
examples:
  - >-
    Disk default-disk-1(/var/lib/longhorn/) on node worker-1 is not ready: record diskUUID doesn't
    match the one on the disk
  - >-
    level=warning msg="Update disk on node kubernode1 warning: The disk /var/lib/rancher/longhorn/
    has changed file system, please mount it back or remove it"
near_misses:
  - >-
    Disk default-disk-1(/var/lib/longhorn/) on node worker-1 is ready
