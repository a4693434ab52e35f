title: claim Selector is not supported
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'claim Selector is not supported'
  - 'claim.Spec.Selector is not supported'
summary:
  en: The PVC cannot be provisioned dynamically because it has a label selector.
  ja: PVC にラベルセレクターがあるため、動的にプロビジョニングできません。
explanation:
  en: >-
    A selector chooses among existing PVs. If none matches, the PVC goes to the StorageClass's
    provisioner, which rejects selectors. The PVC can still bind if a matching PV appears.
  ja: セレクターは既存の PV を選ぶためのものです。一致する PV がないと PVC は StorageClass のプロビジョナーに渡されますが、プロビジョナーはセレクターを受け付けません。一致する PV が作成されれば、バインドされます。
confirm:
  command: kubectl get pv --show-labels
  en: Check whether an Available PV has the selector's labels and the PVC's StorageClass.
  ja: セレクターのラベルと PVC の StorageClass を持つ Available の PV があるか確認します。
fix:
  en: To provision a new volume, recreate the PVC without spec.selector.
  ja: 新しいボリュームをプロビジョニングするには、spec.selector なしで PVC を再作成します。
  by_hand: [recreate-pvc]
then:
  - en: To use an existing PV of the same StorageClass instead, give it the selector's labels.
    ja: 同じ StorageClass の既存の PV を使う場合は、その PV にセレクターのラベルを付けます。
    by_hand: [restore-pvc]
    alternative: true
    command: kubectl label pv EXISTING_PV LABEL_KEY=LABEL_VALUE
risk:
  en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": claim Selector is not supported
near_misses:
  - >-
    selector does not match template labels
