title: Waiting for user to (re-)start a pod to finish file system resize of volume on node
simulated: true
operation: expand
persistence: unknown
confidence: certain
patterns:
  - 'to finish file system resize'
  - 'FileSystemResizePending'
  - 'FileSystemResizeRequired'
  - 'Require file system resize of volume on node'
  - 'External resizer is resizing volume'
  - 'waiting for an external controller to*this PVC'
  - 'ExternalExpanding'
  - 'VolumeResizeFailed'
summary:
  en: The expansion of the PVC is not complete. Its filesystem grows only while a pod mounts it.
  ja: PVC の拡張が完了していません。ファイルシステムが拡張されるのは、Pod がマウントしているときだけです。
explanation:
  en: >-
    An expansion has two stages: the driver grows the disk, and then the kubelet grows the
    filesystem. The PVC shows its old capacity until both are done. Most drivers need no restart,
    despite the message. A PVC can be expanded only if its StorageClass has allowVolumeExpansion:
    true, and it can never shrink.
  ja: >-
    拡張は 2 段階で、ドライバーがディスクを拡張した後、kubelet がファイルシステムを拡張します。両方が終わるまで、PVC には元の容量が表示されます。メッセージに反して、多くのドライバーでは再起動は不要です。拡張できるのは StorageClass が allowVolumeExpansion: true の場合だけで、縮小はできません。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Read Conditions, Used By and the events.
  ja: Conditions、Used By、イベントを確認します。
fix:
  en: If no pod uses the PVC, start one. Otherwise, wait about 2 minutes.
  ja: PVC を使う Pod がなければ起動します。あれば 2 分ほど待ちます。
then:
  - en: >-
      Paste any VolumeResizeFailed event into the diagnosis (tsunagu why), which looks for the
      specific cause and its fix.
    ja: VolumeResizeFailed イベントがあれば、それを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/
examples:
  - >-
    Waiting for user to (re-)start a pod to finish file system resize of volume on node.
near_misses:
  - >-
    MountVolume.NodeExpandVolume succeeded for volume "pvc-1f0c"
