operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'disk*is attached to a different instance'
  - 'status must be ''available''. Currently in ''in-use'''
  - 'status must be available*current status is in-use'
summary:
  en: >-
    The Cinder volume cannot be attached because OpenStack still records it as attached to an
    instance.
  ja: OpenStack 上でインスタンスにアタッチされたままになっているため、Cinder のボリュームをアタッチできません。
explanation:
  en: >-
    The error clears if an attach or detach is just finishing. It persists if the old node was shut
    down or removed before the volume was detached, or if a pod there still uses it.
  ja: アタッチやデタッチが完了する直前であれば自然に解消します。デタッチの前に元のノードを停止または削除した場合や、そのノードの Pod がまだ使っている場合は解消しません。
confirm:
  command: openstack volume show VOLUME_ID
  en: >-
    Check the attachments field to see which server holds the volume. Replace VOLUME_ID with the ID
    in the message.
  ja: VOLUME_ID はメッセージにあります。attachments に、ボリュームを保持しているサーバーが表示されます。
fix:
  en: >-
    Stop any pod that uses the volume on that server. If the server is shut off or has unmounted the
    volume, detach it with openstack server remove volume.
  ja: そのサーバーでボリュームを使っている Pod を停止する。サーバーが停止済みかアンマウント済みであれば、openstack server remove volume でデタッチします。
risk:
  en: >-
    Detaching a disk that is still mounted can corrupt its data. First make sure that the old
    machine is powered off or has unmounted it, and back up the disk if you can.
  ja: マウント中のディスクをデタッチすると、データが破損するおそれがあります。先に、元のマシンが停止済みかアンマウント済みであることを確認し、可能ならディスクをバックアップしてください。
lesson: node-failure
sources:
  - https://github.com/kubernetes/kubernetes/issues/57497
  - https://github.com/kubernetes/kubernetes/issues/44536
  - https://github.com/kubernetes/cloud-provider-openstack/issues/737
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : disk 4e41d530 is attached to a different
    instance (9454752c)
  - >-
    Invalid volume: Volume 4e41d530 status must be available or downloading to reserve, but the
    current status is in-use.
near_misses:
  - >-
    Disk 4e41d530 is already attached to instance 9454752c
