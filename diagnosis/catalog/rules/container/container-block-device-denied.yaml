title: 'cannot open /dev/cdi-block-volume: Permission denied'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - '/dev/cdi-block-volume*Permission denied'
  - 'cannot open /dev/xvd*: Permission denied'
context:
  - 'cdi-block-volume'
  - 'volumeDevices'
  - 'devicePath'
  - 'volumeMode'
  - 'raw block'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    The container cannot open its raw block volume, likely because the device belongs to root and
    the container runs as another user.
  ja: コンテナが raw ブロックボリュームを開けません。デバイスの所有者が root で、コンテナが別のユーザーで動作している可能性があります。
explanation:
  en: >-
    fsGroup does not apply to devices. The container runtime makes the container's runAsUser the
    owner of a device only if device_ownership_from_security_context is enabled. KubeVirt's CDI
    importer and upload pods do not run as root, so they need that setting.
  ja: fsGroup はデバイスには適用されません。コンテナランタイムは、設定されている場合にだけ、デバイスの所有者をコンテナの runAsUser にします。KubeVirt の CDI のインポート用とアップロード用の Pod は非 root で動作するため、この設定が必要です。
confirm:
  command: grep -r device_ownership_from_security_context /etc/containerd /etc/crio
  en: >-
    On the pod's node, check whether device_ownership_from_security_context is missing or false.
    Adjust the paths for your distribution.
  ja: Pod のノードで、パスをディストリビューションに合わせて実行します。設定がないか、false であることを確認します。
fix:
  en: >-
    Set device_ownership_from_security_context to true in containerd's CRI section or under
    crio.runtime, restart the runtime and recreate the pod. On k3s, set nonroot-devices to true
    instead. Alternatively, use a new PVC with volumeMode Filesystem.
  ja: containerd の CRI セクションまたは crio.runtime で device_ownership_from_security_context を true にし、ランタイムを再起動して Pod を再作成します。k3s では、代わりに nonroot-devices を true にします。volumeMode が Filesystem の新しい PVC を使う方法もあります。
  by_hand: [stop-pods, create-volume]
risk:
  en: >-
    A mistake when you edit the container runtime's configuration makes the node NotReady. Drain and
    change one node at a time, and uncordon it afterward.
  ja: ランタイムの設定を誤ると、ノードが NotReady になります。1 台ずつ drain して変更し、終わったら uncordon してください。
sources:
  - https://github.com/kubevirt/containerized-data-importer/blob/c07cdb6fbd18976c44f65f1e4c0deae03e33e718/doc/block_cri_ownership_config.md
  - https://github.com/kubevirt/containerized-data-importer/issues/2638
  - https://github.com/openshift/openshift-docs/issues/12731
examples:
  - >-
    importer.go:129] exit status 1, blockdev: cannot open /dev/cdi-block-volume: Permission denied
near_misses:
  - >-
    cannot open /dev/kvm: Permission denied
  - >-
    fdisk: cannot open /dev/xvda: Permission denied
