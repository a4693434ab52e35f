title: has volumeMode Block, but is specified in volumeMounts
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'has volumeMode Block, but is specified in volumeMounts'
  - 'has volumeMode Filesystem, but is specified in volumeDevices'
summary:
  en: >-
    The pod cannot start because the volumeMode of its PVC does not match the way that a container
    uses the volume.
  ja: PVC の volumeMode がコンテナでのボリュームの使い方と一致しないため、Pod を起動できません。
explanation:
  en: >-
    A PVC with volumeMode: Block is a raw device and belongs in volumeDevices. A Filesystem PVC, the
    default, belongs in volumeMounts. The volumeMode of a PVC cannot be changed.
  ja: >-
    volumeMode: Block の PVC は raw デバイスで、volumeDevices に指定します。デフォルトである Filesystem の PVC は volumeMounts に指定します。PVC の volumeMode は変更できません。
confirm:
  command: kubectl get pvc -n NAMESPACE -o wide
  en: Compare VOLUMEMODE with how the container uses the volume.
  ja: VOLUMEMODE を、コンテナでのボリュームの使い方と比べます。
fix:
  en: >-
    Use volumeDevices with devicePath for a Block PVC, and volumeMounts for a Filesystem PVC. If the
    application needs the other mode, create a new PVC with that volumeMode.
  ja: Block の PVC には volumeDevices と devicePath を、Filesystem の PVC には volumeMounts を使います。アプリケーションがもう一方のモードを必要とする場合は、その volumeMode で新しい PVC を作成します。
  by_hand: [create-volume]
risk:
  en: If you create a new PVC to change volumeMode, keep the old one until its data is copied.
  ja: 新しい PVC を作成する場合は、データをコピーし終えるまで、古い PVC を残してください。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
  - https://github.com/kubernetes/kubernetes/issues/62238
examples:
  - >-
    Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: volume
    data has volumeMode Block, but is specified in volumeMounts
near_misses:
  - >-
    volumeMode: Block
