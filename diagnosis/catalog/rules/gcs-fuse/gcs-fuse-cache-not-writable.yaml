title: 'mkdir /gcsfuse-cache/.volumes: permission denied'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mkdir /gcsfuse-cache/*permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    Cloud Storage FUSE cannot write to its custom cache volume, likely because the pod has no
    fsGroup.
  ja: Cloud Storage FUSE がカスタムのキャッシュボリュームに書き込めません。Pod に fsGroup がない可能性があります。
explanation:
  en: >-
    The sidecar needs fsGroup to access a custom cache or buffer volume. The pod's event may show
    only that gcsfuse exited with status 1.
  ja: サイドカーがカスタムのキャッシュやバッファーのボリュームにアクセスするには、fsGroup が必要です。Pod のイベントには、gcsfuse がステータス 1 で終了したことしか表示されない場合があります。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o jsonpath='{.spec.securityContext}'
  en: Check whether fsGroup is missing.
  ja: fsGroup がないことを確認します。
fix:
  en: Set securityContext.fsGroup in the pod template to any group ID.
  ja: Pod テンプレートの securityContext.fsGroup に任意のグループ ID を設定します。
risk:
  en: >-
    Setting fsGroup restarts the pods and also changes the group of the files on their other
    volumes.
  ja: fsGroup を設定すると Pod が再起動し、ほかのボリュームのファイルのグループも変更されます。
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
examples:
  - >-
    Panic: createFileCacheHandler: error while creating file cache directory: error in creating
    directory structure /gcsfuse-cache/.volumes/data/gcsfuse-file-cache: mkdir
    /gcsfuse-cache/.volumes: permission denied
near_misses:
  - >-
    mkdir /data/cache: permission denied
