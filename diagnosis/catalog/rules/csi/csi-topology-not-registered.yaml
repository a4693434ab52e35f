title: 'error generating accessibility requirements: no topology key found on CSINode'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'no topology key found on CSINode'
  - 'no topology key found for node'
  - 'accessibility requirements: no available topology found'
  - 'accessibility requirements: no topology key found'
  - 'topologyKeys*were not found on any nodes'
summary:
  en: >-
    Provisioning failed because the driver's topology is not registered. Its node plugin is likely
    not running on one or more nodes.
  ja: ドライバーのトポロジーが登録されていないため、プロビジョニングに失敗しました。一部またはすべてのノードでノードプラグインが動いていない可能性があります。
explanation:
  en: >-
    The provisioner reads topology keys from CSINode objects, which are filled in when the node
    plugin registers. On a new node, registration takes a minute or two. If it does not happen, the
    plugin may be crashing, lack a toleration, or use the wrong kubelet directory.
  ja: プロビジョナーは、ノードプラグインの登録時に書き込まれる CSINode のトポロジーキーを読み取ります。プラグインのクラッシュ、toleration の不足、kubelet のディレクトリの誤りが考えられます。新しいノードでは、1〜2 分で解消します。
confirm:
  command: kubectl describe csinode
  en: For each node, check whether the driver is listed under Drivers and has Topology Keys.
  ja: ノードの項目にドライバーがないか、Topology Keys がないことを確認します。
fix:
  en: >-
    Make sure that the driver's node plugin runs on each node that needs its volumes: check the
    plugin's logs, tolerations and kubelet directory. Keep the workload off nodes that the driver
    does not support. If the driver reports no topology by design, pass
    --feature-gates=Topology=false to csi-provisioner.
  ja: ログ、toleration、kubelet のディレクトリを確認してノードプラグインを動かすか、対応していないノードにワークロードを配置しないようにします。ドライバーが仕様としてトポロジーを報告しない場合は、csi-provisioner に --feature-gates=Topology=false を指定します。
risk:
  en: >-
    Do not turn off Topology for a zonal or node-local driver, because volumes would be created
    where pods cannot use them.
  ja: ゾーン単位やノードローカルのドライバーでは Topology を無効にしないでください。Pod が使えない場所にボリュームが作成されます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/topology.go
  - https://github.com/apecloud/kubeblocks/issues/4923
  - https://github.com/ceph/ceph-csi-operator/issues/80
examples:
  - >-
    failed to provision volume with StorageClass "fast": error generating accessibility
    requirements: no topology key found on CSINode worker-1
near_misses:
  - >-
    2 node(s) didn't match pod topology spread constraints (missing required label)
