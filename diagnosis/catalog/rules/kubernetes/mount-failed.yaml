title: 'FailedMount…Unable to attach or mount volumes: … timed out waiting for the condition'
simulated: true
operation: mount
persistence: unknown
confidence: certain
patterns:
  - 'FailedMount'
  - 'ContainerCreating'
  - 'Unable to attach or mount volumes'
  - 'Unable to mount volumes for pod'
  - 'timeout expired waiting for volumes to attach'
  - 'MountVolume.SetUp failed for volume'
  - 'MountVolume.MountDevice failed for volume'
  - 'unmounted volumes='
  - 'FailedMapVolume'
summary:
  en: The pod is stuck in ContainerCreating because the kubelet cannot mount one of its volumes.
  ja: kubelet がボリュームをマウントできないため、Pod が ContainerCreating のままです。
explanation:
  en: >-
    "Unable to attach or mount volumes" usually says only that the kubelet waited about 2 minutes,
    and newer kubelets omit it. The volumes at fault are those in "unmounted volumes". The real
    error is in another event: a FailedAttachVolume, or a FailedMount that starts with MountVolume.
    Events expire after an hour.
  ja: 「Unable to attach or mount volumes」は通常、kubelet が 2 分ほど待ったことしか示しておらず、新しい kubelet では出力されません。問題があるのは「unmounted volumes」のボリュームです。本当のエラーは別のイベント (FailedAttachVolume、または MountVolume で始まる FailedMount) にあります。イベントは 1 時間で消えます。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Look for a FailedAttachVolume event, or a FailedMount event that starts with MountVolume.
  ja: FailedAttachVolume イベントか、MountVolume で始まる FailedMount イベントを探します。
fix:
  en: >-
    Paste the output of kubectl describe pod into the diagnosis (tsunagu why), which looks for the
    specific cause and its fix.
  ja: kubectl describe pod の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
then:
  - en: >-
      If it shows only a timeout, paste the kubelet log and the log of the driver's node plugin from
      the pod's node too.
    ja: タイムアウトしか表示されない場合は、Pod のノードの kubelet のログと、ドライバーのノードプラグインのログも貼り付けます。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    Warning FailedMount Unable to attach or mount volumes: unmounted volumes=[data], unattached
    volumes=[data default-token-bbvns]: timed out waiting for the condition
  - >-
    MountVolume.SetUp failed for volume "keys" : secret "api" not found
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"
