title: The resource 'projects/…/disks/…' is not ready, resourceNotReady
operation: attach
persistence: unknown
confidence: likely
patterns:
  - '/disks/*'' is not ready, resourceNotReady'
context:
  - 'attach'
  - 'pd.csi.storage.gke.io'
  - '/disks/pvc-'
summary:
  en: >-
    The Compute Engine disk cannot be used yet, likely because it is still being created or restored
    from a snapshot.
  ja: Compute Engine のディスクをまだ使用できません。作成中か、スナップショットから復元中の可能性があります。
explanation:
  en: >-
    Restoring a snapshot can take several minutes. Old drivers report the volume as provisioned
    before the disk is ready, so the first attempts to attach it fail.
  ja: 復元には数分かかることがあります。古いドライバーはディスクの準備ができる前にプロビジョニング完了を報告するため、最初のアタッチが失敗します。
confirm:
  command: gcloud compute disks list
  en: Check the status of the disk named in the message. It should change to READY.
  ja: メッセージにあるディスクを探します。通常は、ステータスが READY に変わります。
fix:
  en: >-
    Wait for the retry, and upgrade an old driver. If the disk never becomes READY, check its
    operations in Compute Engine for an error.
  ja: 再試行を待ち、ドライバーが古い場合はアップグレードします。ディスクが READY にならない場合は、Compute Engine のオペレーションでエラーを確認します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/482
examples:
  - >-
    failed to attach: rpc error: code = Internal desc = unknown Attach error: failed cloud service
    attach disk call: googleapi: Error 400: The resource
    'projects/example/zones/us-west1-b/disks/pvc-0123' is not ready, resourceNotReady
near_misses:
  - >-
    googleapi: Error 400: The resource 'projects/example/regions/us-west1/subnetworks/default' is
    not ready, resourceNotReady
