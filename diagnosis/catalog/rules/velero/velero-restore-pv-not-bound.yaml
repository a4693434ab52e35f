title: 'fail to patch dynamic PV, err: context deadline exceeded'
operation: restore
persistence: unknown
confidence: likely
patterns:
  - 'fail to patch dynamic PV, err: context deadline exceeded'
summary:
  en: >-
    Velero timed out waiting for a restored PVC to bind, likely because it uses WaitForFirstConsumer
    and no pod uses it.
  ja: 復元した PVC のバインドを待つ間に Velero がタイムアウトしました。PVC が WaitForFirstConsumer で、使用する Pod がない可能性があります。
explanation:
  en: >-
    Since version 1.14, Velero waits for each new PV so that it can restore the PV's labels and
    reclaim policy. A PVC without a pod stays Pending. A provisioning failure has the same effect.
  ja: Velero 1.14 以降は、ラベルと回収ポリシーを復元するために新しい PV を待ちます。Pod のない PVC は Pending のままです。プロビジョニングの失敗でも同じ結果になります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check whether the events show WaitForFirstConsumer or ProvisioningFailed.
  ja: イベントが WaitForFirstConsumer と ProvisioningFailed のどちらかを確認します。
fix:
  en: >-
    Start a pod that uses the PVC, or fix the provisioning error. Upgrade Velero to 1.14.1 or later.
  ja: PVC を使う Pod を起動するか、プロビジョニングのエラーを解消します。Velero を 1.14.1 以降にアップグレードします。
risk:
  en: >-
    A PV that is provisioned after the timeout gets the StorageClass's reclaim policy. If the
    original PV used Retain, set Retain on the new PV.
  ja: タイムアウト後にプロビジョニングされた PV には、StorageClass の回収ポリシーが適用されます。元が Retain であれば設定し直してください。
sources:
  - https://github.com/velero-io/velero/issues/7866
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/controller/restore_finalizer_controller.go
examples:
  - >-
    fail to patch dynamic PV, err: context deadline exceeded, PVC: data, PV: pvc-1f0c
near_misses:
  - >-
    failed to patch PV: context deadline exceeded
