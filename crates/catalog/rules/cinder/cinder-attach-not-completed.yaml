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
  en: >-
    Check the volume's status and attachments. Replace VOLUME_ID with the ID in the message.
  ja: VOLUME_ID はメッセージにあります。status と attachments を確認します。
fix:
  en: >-
    If the volume's status is in-use, stop the pod that uses it on the other instance. If it is
    stuck in another state, ask the OpenStack administrator to check the nova-compute and
    cinder-volume logs, clear the failed attachment and, if necessary, reset the volume's state.
  ja: in-use の場合は、別のインスタンスでボリュームを使っている Pod を停止する。ほかの状態のままなら、OpenStack の管理者に nova-compute と cinder-volume のログの確認、失敗したアタッチの解除、必要に応じてボリュームの状態のリセットを依頼します。
risk:
  en: >-
    Resetting the Cinder state of a volume that is still attached lets two instances write to it and
    corrupt its data. First check whether any instance is using the volume.
  ja: 実際にはアタッチされているボリュームの状態をリセットすると、2 台のインスタンスが書き込んで破損するおそれがあります。先にインスタンスを確認してください。
lesson: volumes
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/issues/2558
  - https://github.com/kubernetes/cloud-provider-openstack/pull/3129
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/openstack/openstack_volumes.go
  - https://github.com/kubernetes/cloud-provider-openstack/issues/1403
examples:
  - >-
    rpc error: code = Internal desc = [ControllerPublishVolume] failed to attach volume: Volume
    "4e41d530" failed to be attached within the allotted time
near_misses:
  - >-
    volume "4e41d530" failed to detach within the allotted time
