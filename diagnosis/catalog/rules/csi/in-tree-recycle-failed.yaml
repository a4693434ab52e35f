title: No recycler plugin found for the volume
operation: delete
persistence: unknown
confidence: certain
patterns:
  - 'No recycler plugin found for the volume'
  - 'VolumeFailedRecycle*Recycle failed'
  - 'Unexpected error creating recycler pod'
summary:
  en: The PV cannot be reused because its deprecated Recycle reclaim policy failed.
  ja: 非推奨の回収ポリシー Recycle の処理に失敗したため、PV を再利用できません。
explanation:
  en: >-
    Only nfs and hostPath volumes support Recycle. Recycling runs a pod that erases the files. It
    fails if that pod is forbidden, cannot run its image, or cannot mount or write to the volume.
  ja: Recycle に対応しているのは nfs と hostPath のボリュームだけです。ファイルを消去する Pod を実行するため、その Pod が拒否された場合、イメージを実行できない場合、ボリュームのマウントや書き込みができない場合に失敗します。
confirm:
  command: kubectl describe pv PV_NAME
  en: Read the Message and the RecyclerPod events.
  ja: Message と RecyclerPod のイベントを確認します。
fix:
  en: Change the reclaim policy to Retain.
  ja: 回収ポリシーを Retain に変更します。
  action: retain-pv
then:
  - en: To reuse the PV, back up its files, clear the unwanted ones, and remove its claimRef.
    ja: PV を再利用するには、ファイルをバックアップし、不要なものを消してから、claimRef を外します。
    action: clear-claim-ref
risk:
  en: A failed recycle may have erased some files, and the next PVC can read those that remain.
  ja: 失敗したリサイクルで一部のファイルが消えていることがあります。残ったファイルは次の PVC から読み取れます。
lesson: reclaim
sources:
  - https://github.com/vmware-archive/kubernetes-archived/issues/67
  - https://github.com/openshift/origin/issues/7235
  - https://github.com/kubernetes/kubernetes/issues/53942
  - https://github.com/kubernetes/kubernetes/issues/104855
examples:
  - >-
    Warning VolumeFailedRecycle No recycler plugin found for the volume!
near_misses:
  - >-
    persistentVolumeReclaimPolicy: Recycle
