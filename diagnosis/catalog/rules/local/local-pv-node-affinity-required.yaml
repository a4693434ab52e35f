title: Local volume requires node affinity
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'Local volume requires node affinity'
summary:
  en: The API server rejected the local PV because it has no nodeAffinity.
  ja: nodeAffinity がないため、API サーバーがローカル PV を拒否しました。
explanation:
  en: >-
    A local volume exists on one node, and the scheduler needs nodeAffinity to send pods there. Some
    versions of Local Path Provisioner also omit it from the local volumes that they create.
  ja: ローカルボリュームは 1 つのノードにしか存在せず、スケジューラーが Pod をそこに配置するには nodeAffinity が必要です。Local Path Provisioner の一部のバージョンも、作成する local ボリュームにこれを設定しません。
confirm:
  command: kubectl get nodes -L kubernetes.io/hostname
  en: Note the hostname label of the node that has the disk.
  ja: ディスクのあるノードの hostname ラベルを確認します。
fix:
  en: >-
    Add the hostname label of the node that has the disk to the PV. If a provisioner creates the PV,
    upgrade the provisioner instead.
  ja: ディスクがあるノードの hostname ラベルを PV に追加します。プロビジョナーが PV を作成している場合は、代わりにプロビジョナーをアップグレードします。
  yaml: |
    # PersistentVolume
    spec:
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - matchExpressions:
                - key: kubernetes.io/hostname
                  operator: In
                  values: [NODE_NAME]
sources:
  - https://github.com/influxdata/influxdata-operator/issues/15
  - https://github.com/rancher/local-path-provisioner/issues/465
examples:
  - >-
    The PersistentVolume "data" is invalid: spec.nodeAffinity: Required value: Local volume requires
    node affinity
near_misses:
  - >-
    1 node(s) had volume node affinity conflict
