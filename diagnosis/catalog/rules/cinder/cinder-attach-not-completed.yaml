title: Volume "…" failed to be attached within the allotted time
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'failed to be attached within the allotted time'
  - 'failed to be attached within the alloted time'
  - 'Invalid volume*status must be available'
  - 'Invalid volume*status must be ''available'''
  - 'can not get device path of volume*its status is'
  - 'volume is in Error State :'
  - 'status must be available to reserve'
summary:
  en: >-
    OpenStack did not complete the attach, likely because the Cinder volume is stuck in another
    state or Nova failed to connect it.
  ja: OpenStack でアタッチが完了しません。Cinder のボリュームが別の状態で止まっているか、Nova が接続に失敗した可能性があります。
explanation:
  en: >-
    A volume whose status is creating or detaching becomes available on its own. If the status stays
    reserved, attaching or error, Nova or the storage backend has probably failed. If it is in-use,
    another instance still holds the volume.
  ja: creating や detaching のボリュームは自然に available になります。reserved、attaching、error のままなら、Nova かストレージバックエンドの障害が考えられます。in-use なら、別のインスタンスがまだ保持しています。
confirm:
  command: openstack volume show VOLUME_ID
  en: Check the volume's status and attachments. Use the ID in the message (VOLUME_ID).
  ja: メッセージにある ID(VOLUME_ID)を指定します。status と attachments を確認します。
fix:
  en: If the volume's status is in-use, stop the pod that uses it on the other instance.
  ja: ボリュームの状態が in-use の場合は、別のインスタンスでそれを使っている Pod を停止します。
  by_hand: [stop-pods]
then:
  - en: >-
      If it is stuck in another state, ask the OpenStack administrator to snapshot it on the storage
      backend, because Cinder refuses to. They should then remove the attachment in Nova and on the
      backend, and reset the state last.
    ja: ほかの状態で止まっている場合、Cinder ではスナップショットを取得できないため、OpenStack の管理者にストレージバックエンドでの取得を依頼します。続いて Nova とバックエンドのアタッチを解除し、最後に状態をリセットしてもらいます。
    risky: true
risk:
  en: >-
    Resetting the state changes only Cinder's database. If the volume is still connected, two
    instances can write to it and corrupt it.
  ja: 状態のリセットは Cinder のデータベースを変更するだけです。ボリュームが接続されたままだと、2 つのインスタンスが書き込み、破損することがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/issues/2558
  - https://github.com/kubernetes/cloud-provider-openstack/pull/3129
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/openstack/openstack_volumes.go
  - https://github.com/kubernetes/cloud-provider-openstack/issues/1403
  - https://github.com/openstack/cinder-specs/blob/master/specs/liberty/implement-force-detach-for-safe-cleanup.rst
examples:
  - >-
    rpc error: code = Internal desc = [ControllerPublishVolume] failed to attach volume: Volume
    "4e41d530" failed to be attached within the allotted time
near_misses:
  - >-
    volume "4e41d530" failed to detach within the allotted time
