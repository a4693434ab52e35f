title: failed to find the sidecar container in Pod spec
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'failed to find the sidecar container in Pod spec'
  - 'the webhook failed to inject the sidecar container into the Pod spec'
summary:
  en: >-
    The Cloud Storage FUSE mount failed because the gke-gcsfuse-sidecar container was not injected
    into the pod.
  ja: Pod に gke-gcsfuse-sidecar コンテナが挿入されていないため、Cloud Storage FUSE のマウントに失敗しました。
explanation:
  en: >-
    A webhook adds the sidecar only when a pod is created with the gke-gcsfuse/volumes annotation.
    Either the annotation is missing from the pod, for example because it is on the Deployment or
    Job instead of the pod template, or the webhook did not process the pod.
  ja: Webhook は、gke-gcsfuse/volumes アノテーション付きで Pod が作成されたときにだけサイドカーを追加します。Pod テンプレートではなく Deployment や Job 自体に付けたなどの理由で Pod にアノテーションがないか、Webhook が Pod を処理しなかったかのどちらかです。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Check whether the annotations include gke-gcsfuse/volumes: true.
  ja: >-
    アノテーションに gke-gcsfuse/volumes: true があるか確認します。
fix:
  en: >-
    Add the annotation to the pod template, not to the workload itself. If it is already there,
    restart the workload.
  ja: ワークロード自体ではなく、Pod テンプレートにアノテーションを追加します。すでにある場合は、ワークロードを再起動します。
  by_hand: [stop-pods, change-pod-template]
  yaml: |
    # Pod template
    metadata:
      annotations:
        gke-gcsfuse/volumes: "true"
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/known-issues.md
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/issues/283
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = FailedPrecondition desc = failed
    to find the sidecar container in Pod spec
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = the webhook
    failed to inject the sidecar container into the Pod spec
near_misses:
  - >-
    Started container gke-gcsfuse-sidecar
