title: 'the sidecar container failed with error: signal: killed'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'the sidecar container failed with error*signal: killed'
  - 'the sidecar container terminated due to OOMKilled'
  - 'gcsfuse exited with error: signal: killed'
  - 'gcsfuse failed with error*signal: killed'
summary:
  en: >-
    The Cloud Storage FUSE process was killed, likely because its sidecar container ran out of
    memory.
  ja: Cloud Storage FUSE のプロセスが強制終了されました。サイドカーコンテナのメモリが不足した可能性があります。
explanation:
  en: >-
    gcsfuse runs in the gke-gcsfuse-sidecar container. After it exits, the application gets
    "Transport endpoint is not connected" until the pod is replaced.
  ja: gcsfuse は gke-gcsfuse-sidecar コンテナで動作します。終了すると、Pod を置き換えるまでアプリケーションは「Transport endpoint is not connected」を受け取ります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check the memory limit of gke-gcsfuse-sidecar, and look for OOMKilled or exit code 137.
  ja: gke-gcsfuse-sidecar のメモリ上限と、OOMKilled または終了コード 137 の有無を確認します。
fix:
  en: Raise the sidecar's memory limit, for example to double.
  ja: サイドカーのメモリの limit を、たとえば 2 倍に引き上げます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    metadata:
      annotations:
        gke-gcsfuse/memory-limit: MEMORY_LIMIT
risk:
  en: >-
    Replacing the pod interrupts the workload and loses writes that were not yet uploaded to the
    bucket.
  ja: Pod を置き換えるとワークロードが中断し、バケットにまだアップロードされていない書き込みは失われます。
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/issues/113
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = ResourceExhausted desc = the
    sidecar container failed with error: signal: killed
near_misses:
  - >-
    gcsfuse exited with error: signal: terminated
  - >-
    command terminated: signal: killed
