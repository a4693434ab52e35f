title: volume "…" already bound to a different claim
simulated: true
operation: bind
persistence: permanent
confidence: likely
patterns:
  - 'already bound to a different claim'
  - 'Status: Released'
  - 'Retain Released'
  - 'FailedBinding'
  - 'pod has unbound immediate PersistentVolumeClaims'
summary:
  en: >-
    The PVC cannot bind to its PV, likely because the PV is Released and still refers to a deleted
    PVC.
  ja: PVC を PV にバインドできません。PV が Released で、削除済みの PVC をまだ参照している可能性があります。
explanation:
  en: >-
    When its PVC is deleted, a PV with the Retain policy keeps its data and its claimRef. The
    claimRef includes the old PVC's UID, so even a new PVC with the same name does not match. If the
    PV is Bound instead, another PVC is using it.
  ja: PVC が削除されても、回収ポリシーが Retain の PV はデータと claimRef を保持します。claimRef には古い PVC の UID が含まれるため、同じ名前の新しい PVC でも一致しません。PV が Bound の場合は、別の PVC が使用中です。
confirm:
  command: kubectl get pv PV_NAME
  en: Check that STATUS is Released and RECLAIM POLICY is Retain. CLAIM shows whose data it holds.
  ja: STATUS が Released、RECLAIM POLICY が Retain であることを確認します。どの PVC のデータかは CLAIM に表示されます。
fix:
  en: >-
    Remove the stale UID, so that a PVC with the same namespace and name gets the data back. The
    command fails unless the PV is Released.
  ja: 古い UID を取り除き、同じ Namespace と名前の PVC がデータを再び使えるようにします。PV が Released でなければ、このコマンドは失敗します。
  action: reclaim-pv
then:
  - en: >-
      For a PVC with another name, set the PV's spec.claimRef to just the namespace and name of that
      PVC instead.
    ja: PVC の名前が異なる場合は、代わりに PV の spec.claimRef をその PVC の namespace と name だけにします。
    alternative: true
lesson: reclaim
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume
examples:
  - >-
    volume "media-share" already bound to a different claim.
  - >-
    persistentvolume/nas-songs 2Ti RWX Retain Released home/songs 300d
near_misses:
  - >-
    no persistent volumes available for this claim and no storage class is set
