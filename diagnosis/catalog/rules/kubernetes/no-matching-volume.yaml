title: pod has unbound immediate PersistentVolumeClaims
simulated: true
operation: bind
persistence: unknown
confidence: certain
patterns:
  - 'pod has unbound immediate PersistentVolumeClaims'
  - 'pod has unbound PersistentVolumeClaims'
  - 'didn''t find available persistent volumes to bind'
  - 'Cannot bind to requested volume'
  - 'VolumeMismatch'
  - 'FailedScheduling'
summary:
  en: The pod cannot be scheduled because no PV has been found or created for its PVC.
  ja: PVC に対応する PV が見つからず、作成もされていないため、Pod をスケジュールできません。
explanation:
  en: >-
    This message does not give the cause, but the PVC's events do. The PVC may have no StorageClass,
    its StorageClass may not exist, or the provisioner may be missing or failing. A static PV
    matches only if it is Available, is large enough, and has the PVC's StorageClass, access modes,
    volume mode and selected labels.
  ja: 原因はこのメッセージではなく、PVC のイベントに表示されます。PVC に StorageClass がない、StorageClass が存在しない、プロビジョナーがないか失敗している、などが考えられます。静的な PV が一致するのは、Available で、容量が足りていて、StorageClass、アクセスモード、ボリュームモード、セレクターのラベルが PVC に合う場合だけです。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Read the PVC's events. If you create PVs yourself, compare the PVC with kubectl get pv.
  ja: PVC のイベントを確認します。PV を自分で作成している場合は、PVC を kubectl get pv の出力と比べます。
fix:
  en: >-
    Paste the output of kubectl describe pvc into the diagnosis (tsunagu why), which looks for the
    specific cause and its fix.
  ja: kubectl describe pvc の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
then:
  - en: >-
      If you create PVs yourself, create one with the PVC's values in these fields, and add its
      volume source.
    ja: PV を自分で作成している場合は、次のフィールドを PVC の値に合わせ、ボリュームソースを加えて PV を作成します。
    by_hand: [create-volume]
    yaml: |
      # PersistentVolume
      spec:
        storageClassName: STORAGE_CLASS
        capacity:
          storage: SIZE
        accessModes:
          - ACCESS_MODE
        persistentVolumeReclaimPolicy: Retain
lesson: pv-binding
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/index.go
examples:
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
  - >-
    0/3 nodes are available: 3 node(s) didn't find available persistent volumes to bind.
  - >-
    Cannot bind to requested volume "scanner-share": storageClassName does not match
near_misses:
  - >-
    waiting for first consumer to be created before binding
