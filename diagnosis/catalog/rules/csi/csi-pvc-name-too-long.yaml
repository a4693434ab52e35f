title: 'metadata.labels: Invalid value: … must be no more than 63 characters'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'must be no more than 63 character'
context:
  - 'failed to provision volume*metadata.labels: Invalid value'
  - 'failed to create volume*metadata.labels: Invalid value'
summary:
  en: >-
    Provisioning failed, likely because the driver copies the PVC's name into a label and the name
    exceeds 63 characters.
  ja: ドライバーが PVC の名前をラベルにコピーしますが、名前が 63 文字を超えているため、プロビジョニングに失敗した可能性があります。
explanation:
  en: >-
    A PVC's name can be longer than a label value. A StatefulSet joins the names of its claim
    template and pod, so operators such as the Prometheus Operator often generate names that are too
    long.
  ja: PVC の名前はラベルの値より長くできます。StatefulSet はクレームテンプレートと Pod の名前を連結するため、Prometheus Operator などのオペレーターは長すぎる名前をよく生成します。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check whether a Pending PVC has the name that the error quotes.
  ja: Pending の PVC の名前が、エラーに引用された値と一致します。
fix:
  en: >-
    Use a shorter PVC, release or claim template name. For the Prometheus Operator, set
    volumeClaimTemplate.metadata.name to a short name such as data.
  ja: PVC、リリース、またはクレームテンプレートの名前を短くします。Prometheus Operator では、volumeClaimTemplate.metadata.name を data などの短い名前にします。
risk:
  en: >-
    Renaming the PVC, release or claim template gives every replica a new, empty volume. Migrate the
    data of replicas that already have a volume.
  ja: 名前を変えると、すべてのレプリカに新しい空のボリュームが作られます。すでにボリュームがあるレプリカは、データを移行してください。
sources:
  - https://github.com/openebs/openebs/issues/2630
  - https://github.com/integr8ly/application-monitoring-operator/issues/121
  - https://github.com/kubernetes/kubernetes/issues/67999
examples:
  - >-
    failed to provision volume with StorageClass "fast": Internal Server Error: Service "pvc-313f"
    is invalid: metadata.labels: Invalid value:
    "prometheus-cluster-monitoring-db-prometheus-cluster-monitoring-0": must be no more than 63
    characters
near_misses:
  - >-
    StatefulSet.apps "db" is invalid: metadata.labels: Invalid value: "x": must be no more than 63
    characters
