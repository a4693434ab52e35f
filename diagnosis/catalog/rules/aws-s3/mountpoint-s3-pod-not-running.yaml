title: 'mppod/watcher: mountpoint pod unschedulable'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mppod/watcher: mountpoint pod not'
  - 'mppod/watcher: mountpoint pod unschedulable'
  - 'Seems like Mountpoint Pod is'
  - 'Failed to find corresponding MountpointS3PodAttachment'
summary:
  en: >-
    The S3 volume cannot be mounted yet, likely because its Mountpoint pod has not been created or
    does not fit on the node.
  ja: S3 ボリュームをまだマウントできません。Mountpoint Pod が作成されていないか、ノードに収まらない可能性があります。
explanation:
  en: >-
    Since driver version 2, the controller starts a Mountpoint pod on the workload's node. That pod
    stays Pending if the node has no free pod slot or resources, and is not created if the
    controller is down. A short wait is normal.
  ja: ドライバーのバージョン 2 以降では、コントローラーがワークロードと同じノードで Mountpoint Pod を起動します。ノードの Pod 数やリソースに空きがなければ Pending のままになります。コントローラーが停止していると何も作成されません。短時間の待ちは正常です。
confirm:
  command: kubectl describe pods -n mount-s3
  en: >-
    Read the events of the Mountpoint pod. If there is no such pod, read the log of
    s3-csi-controller.
  ja: Mountpoint Pod のイベントを確認します。Pod がなければ、s3-csi-controller のログを確認します。
fix:
  en: >-
    Free capacity on the node or move the workload, and make sure that s3-csi-controller is running.
    To prevent this, reserve headroom for Mountpoint pods.
  ja: ノードの空きを増やすかワークロードを移し、s3-csi-controller が動いていることを確認します。再発を防ぐには、Mountpoint Pod 用のヘッドルームを予約します。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/pkg/driver/node/mounter/pod_mounter.go
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/TROUBLESHOOTING.md
examples:
  - >-
    Failed to wait for Mountpoint Pod "mp-abc" to be ready: mppod/watcher: mountpoint pod
    unschedulable.
near_misses:
  - >-
    MountpointS3PodAttachment already has this workload UID
