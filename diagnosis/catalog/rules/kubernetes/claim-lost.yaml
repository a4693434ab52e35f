title: Bound claim has lost its PersistentVolume. Data on the volume is lost!
simulated: true
operation: bind
persistence: permanent
confidence: certain
patterns:
  - 'Bound claim has lost'
  - 'Warning ClaimLost'
  - 'bound to non-existent persistentvolume'
  - 'bound to non-existent pv'
  - 'Two claims are bound to the same volume'
summary:
  en: The PVC is Lost because the PV to which it was bound no longer exists.
  ja: バインドされていた PV が存在しないため、PVC が Lost になっています。
explanation:
  en: >-
    Despite the message, the data may still exist. A PV is only an API object, and the disk or share
    behind it often outlives it. The PVC binds again when a PV with the same name appears.
  ja: メッセージに反して、データは残っていることがあります。PV は API オブジェクトにすぎず、その実体のディスクや共有は PV の削除後も残ることがよくあります。同じ名前の PV が作成されると、PVC は再びバインドされます。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE
  en: VOLUME names the missing PV. Search your storage system for a volume with that name or tag.
  ja: なくなった PV の名前は VOLUME に表示されます。その名前やタグを持つボリュームをストレージシステムで探します。
fix:
  en: >-
    If the backing volume still exists, recreate its PV with the same name, volume source and other
    settings, and these fields. PVC_UID is metadata.uid of the PVC.
  ja: 実体のボリュームが残っていれば、同じ名前、ボリュームソース、その他の設定に次のフィールドを加えて、PV を再作成します。PVC_UID は PVC の metadata.uid です。
  yaml: |
    # PersistentVolume
    metadata:
      name: PV_NAME
    spec:
      persistentVolumeReclaimPolicy: Retain
      claimRef:
        namespace: NAMESPACE
        name: PVC_NAME
        uid: PVC_UID
then:
  - en: >-
      Only if it is gone, recreate the PVC without spec.volumeName, and restore the data from a
      backup.
    ja: 残っていない場合に限り、spec.volumeName を除いて PVC を再作成し、バックアップからデータを復元します。
    by_hand: [recreate-pvc]
    risky: true
risk:
  en: A recreated PVC gets an empty volume, so look for the backing volume first.
  ja: 再作成した PVC のボリュームは空になるため、先に実体のボリュームを探してください。
lesson: reclaim
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume
examples:
  - >-
    Warning ClaimLost Bound claim has lost its PersistentVolume. Data on the volume is lost!
  - >-
    0/4 nodes are available: persistentvolumeclaim "data-consul-2" bound to non-existent
    persistentvolume "pvc-1f0c".
near_misses:
  - >-
    no persistent volumes available for this claim and no storage class is set
