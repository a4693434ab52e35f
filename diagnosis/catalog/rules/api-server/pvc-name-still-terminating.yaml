title: 'object is being deleted: persistentvolumeclaims "…" already exists'
operation: apply
persistence: unknown
confidence: certain
patterns:
  - 'object is being deleted: persistentvolumeclaims "*" already exists'
  - 'object is being deleted: persistentvolumes "*" already exists'
summary:
  en: The PVC or PV cannot be created because an old one with the same name is still Terminating.
  ja: 同じ名前の古い PVC または PV がまだ Terminating のため、作成できません。
explanation:
  en: >-
    The pvc-protection finalizer keeps a deleted PVC while any pod uses it, which can include a
    finished Job's pod. A deleted PV remains while it is bound. Helm hooks and quick reinstalls
    cause this error when they delete an object and immediately recreate it.
  ja: pvc-protection ファイナライザーは、Pod が使っている間、削除された PVC を残します。完了した Job の Pod も対象になることがあります。PV はバインドされている間は残ります。Helm のフックや直後の再インストールで、削除してすぐに作成し直すと起こります。
confirm:
  command: kubectl describe pvc -n NAMESPACE
  en: Find the PVC from the error, or the one bound to the PV, and read Status and Used By.
  ja: エラー中の PVC、または PV にバインドされた PVC を探し、Status と Used By を読みます。
fix:
  en: If you need the data, first protect the PV.
  ja: データが必要な場合は、先に PV を保護します。
  action: retain-pv
then:
  - en: >-
      Remove the pods or old Jobs that use the PVC. When the old object is gone, run your command
      again.
    ja: PVC を使っている Pod や古い Job を削除します。古いオブジェクトがなくなったら、コマンドをもう一度実行します。
    by_hand: [stop-pods]
    risky: true
risk:
  en: >-
    Removing the last pod that uses the Terminating PVC completes the PVC's deletion. With the
    Delete reclaim policy, that destroys the data.
  ja: Terminating の PVC を使う最後の Pod を削除すると、PVC の削除が完了します。回収ポリシーが Delete の場合、データが失われます。
sources:
  - https://github.com/kubernetes-retired/service-catalog/issues/2835
  - https://github.com/depictio/depictio/pull/1021
examples:
  - >-
    Error: UPGRADE FAILED: pre-upgrade hooks failed: object is being deleted: persistentvolumeclaims
    "migration" already exists
near_misses:
  - >-
    object is being deleted: jobs.batch "migrate" already exists
