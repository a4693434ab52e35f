title: Storage resources are insufficient for the write operation
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'Storage resources are insufficient for the write operation'
  - 'Storage resources are insufficient for the read operation'
  - 'Insufficient number of drives online'
  - 'Unable to use the drive*: drive not found'
  - 'unexpected drive ordering on pool'
summary:
  en: >-
    MinIO cannot use enough of its drives, likely because other MinIO pods are down or their volumes
    are full or mixed up.
  ja: MinIO が必要な数のドライブを使えません。ほかの MinIO の Pod が停止しているか、ボリュームが満杯か入れ替わっている可能性があります。
explanation:
  en: >-
    MinIO needs a quorum of drives, each with its own volume. These errors are normal until all pods
    have started. A drive also drops out if its pod cannot be resolved or reached, or its volume is
    unwritable or holds the data of another drive.
  ja: MinIO には、それぞれ専用のボリュームを持つドライブのクォーラムが必要です。すべての Pod が起動するまでは、このエラーが出ても正常です。Pod を名前解決できない場合や到達できない場合、ボリュームに書き込めない場合、ボリュームに別のドライブのデータがある場合も、そのドライブは使えません。
confirm:
  command: kubectl get pod,pvc -n NAMESPACE -o wide
  en: >-
    Look for MinIO pods that are not Running and PVCs that are not Bound. Then read the first drive
    error in each pod's log.
  ja: Running でない MinIO の Pod と、Bound でない PVC を探します。次に、各 Pod のログで最初のドライブのエラーを確認します。
fix:
  en: >-
    Get every MinIO pod running and reachable through the headless Service. Expand full volumes.
    With static PVs, make sure that each PVC has its own directory, the same one that it used
    before.
  ja: すべての MinIO の Pod を起動し、ヘッドレス Service 経由で到達できるようにします。満杯のボリュームは拡張します。静的な PV では、各 PVC に専用のディレクトリを、以前と同じ対応で割り当てます。
risk:
  en: >-
    Do not clear a drive or its .minio.sys directory while quorum is lost, because doing so can make
    objects unrecoverable.
  ja: クォーラムを失っている間は、ドライブやその .minio.sys ディレクトリを消去しないでください。オブジェクトを復元できなくなることがあります。
sources:
  - https://github.com/minio/minio/issues/19622
  - https://github.com/minio/minio/issues/20353
  - https://github.com/minio/operator/issues/2165
  - https://github.com/minio/operator/issues/504
examples:
  - >-
    Error: Storage resources are insufficient for the write operation .minio.sys/buckets/.usage.json
    (cmd.InsufficientWriteQuorum)
  - >-
    Unable to use the drive https://pool-0-1.minio-hl:9000/export0: drive not found
near_misses:
  - >-
    Waiting for all MinIO sub-systems to be initialized.. lock acquired
