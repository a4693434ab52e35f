title: failed to get CsiNodeTopology for the node
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to get CsiNodeTopology for the node'
  - 'no matches for kind "CSINodeTopology"'
  - 'timed out while waiting for topology labels to be updated'
summary:
  en: >-
    The vSphere node plugin cannot register, likely because vsphere-csi-controller is not running or
    cannot connect to vCenter.
  ja: vSphere のノードプラグインを登録できません。vsphere-csi-controller が動作していないか、vCenter に接続できない可能性があります。
explanation:
  en: >-
    The controller's vsphere-syncer container creates the CSINodeTopology CRD and fills in each
    node's entry. The error is brief during installation. It persists if the controller is Pending,
    or crashes because of DNS, credentials or an invalid vsphere-config-secret.
  ja: CSINodeTopology の CRD の作成と各ノードの情報の設定は、コントローラーの vsphere-syncer コンテナが行います。インストール中は一時的に発生します。コントローラーが Pending の場合や、DNS、認証情報、vsphere-config-secret の誤りでクラッシュしている場合は解消しません。
confirm:
  command: kubectl logs -n vmware-system-csi -l app=vsphere-csi-controller -c vsphere-syncer --tail=100
  en: Check the vsphere-syncer log for a configuration or vCenter connection error.
  ja: 設定や vCenter への接続のエラーを探します。
fix:
  en: >-
    Correct the vCenter address, user and password in vsphere-config-secret, and make sure that the
    controller can resolve that address. If the controller is Pending, match its nodeSelector and
    tolerations to the control plane nodes. The node plugins register on their next restart.
  ja: vsphere-config-secret の vCenter のアドレス、ユーザー、パスワードを修正し、コントローラーがそのアドレスを名前解決できるようにします。Pending の場合は、nodeSelector と toleration をコントロールプレーンのノードに合わせます。ノードプラグインは、次の再起動時に登録されます。
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2284
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/3368
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/syncer/cnsoperator/manager/init.go
examples:
  - >-
    plugin registration failed with err: rpc error: code = Internal desc = failed to get
    CsiNodeTopology for the node: "worker-1". Error: no matches for kind "CSINodeTopology" in
    version "cns.vmware.com/v1alpha1"
near_misses:
  - >-
    Informer to watch on csinodetopology CR starting..
