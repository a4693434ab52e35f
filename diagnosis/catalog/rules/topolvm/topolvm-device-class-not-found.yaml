title: device-class not found
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'device-class not found'
summary:
  en: >-
    TopoLVM cannot create the volume because lvmd on the node does not define the requested device
    class.
  ja: ノードの lvmd に要求されたデバイスクラスが定義されていないため、TopoLVM がボリュームを作成できません。
explanation:
  en: >-
    The StorageClass's topolvm.io/device-class parameter must name a class in lvmd's configuration
    on that node. Without the parameter, one class must be marked as the default.
  ja: StorageClass の topolvm.io/device-class パラメーターは、そのノードの lvmd に設定されたクラスを指す必要があります。パラメーターがない場合は、いずれかのクラスを default にする必要があります。
confirm:
  command: >-
    kubectl describe nodes | grep -e ^Name: -e capacity.topolvm
  en: >-
    Compare the StorageClass's device class with the node annotations. Each annotation names one
    device class on that node.
  ja: 各アノテーションの名前がそのノードのデバイスクラスです。StorageClass と比べます。
fix:
  en: >-
    Add the class to lvmd.deviceClasses in the Helm values, or use a StorageClass that names an
    existing class.
  ja: Helm の値 lvmd.deviceClasses にクラスを追加するか、既存のクラスを指す StorageClass を使います。
lesson: volumes
sources:
  - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/internal/lvmd/device_class_manager.go
  - https://github.com/topolvm/topolvm/issues/909
examples:
  - >-
    failed to provision volume with StorageClass "topolvm-provisioner": rpc error: code = NotFound
    desc = device-class not found: ssd
near_misses:
  - >-
    storageclass.storage.k8s.io "ssd" not found
