title: 'rpc error: code = Unimplemented desc = operation not supported'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'code = Unimplemented'
  - 'not implemented'
  - 'NotImplemented'
  - 'operation not supported'
  - 'operation is not supported'
  - 'unsupported operation'
  - 'UnsupportedOperation'
  - 'OperationNotSupported'
  - 'Method Not Allowed'
  - 'not yet supported'
  - 'does not support'
unless:
  - 'mount error('
  - 'mount.nfs'
  - 'iscsiadm'
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'SmbGlobalMapping'
  - 'InvalidArgument'
  - 'InvalidParameter'
  - 'OutOfRange'
  - 'applyFSGroup'
  - 'skipping'
  - 'trivial handler'
overrides:
  - csi-backend-server-error
summary:
  en: >-
    The call was rejected, likely because this driver version or storage type does not support the
    operation.
  ja: 呼び出しが拒否されました。このバージョンのドライバーやストレージの種類が、その操作に対応していない可能性があります。
explanation:
  en: >-
    Expansion, snapshots, cloning and attaching are optional in CSI, and support can depend on the
    volume type or the storage system's version. A mismatched sidecar may call a method that the
    driver lacks. On a node, the kernel or filesystem may lack the feature.
  ja: 拡張、スナップショット、クローン、アタッチは CSI では任意の機能で、ボリュームタイプやストレージシステムのバージョンによって対応が異なります。ドライバーに合わないサイドカーが、存在しないメソッドを呼び出すこともあります。ノードでは、カーネルやファイルシステムにその機能がない場合もあります。
confirm:
  command: kubectl describe pod DRIVER_POD -n DRIVER_NAMESPACE
  en: >-
    Compare the image versions with the driver's feature list. Replace DRIVER_POD and
    DRIVER_NAMESPACE with the node plugin pod and its namespace for a mount error, or otherwise the
    controller pod.
  ja: マウントならドライバーのノードの Pod、それ以外ならコントローラーの Pod を指定します。イメージのバージョンを、ドライバーの機能一覧と比べます。
fix:
  en: >-
    Upgrade the driver together with its bundled sidecars, and enable the feature if it is optional.
    Otherwise, remove the unsupported option, or copy the data to a new PVC whose StorageClass
    supports the feature.
  ja: 付属のサイドカーとともにドライバーをアップグレードし、任意の機能であれば有効にします。それでも使えない場合は、対応していないオプションを外すか、対応する StorageClass の新しい PVC にデータをコピーします。
risk:
  en: >-
    If you copy the data to a new PVC, keep the old PVC until you have verified the copy. Changing
    the driver can restart its node plugin, which breaks existing mounts if it uses FUSE.
  ja: データを新しい PVC にコピーする場合、コピーを検証するまで、古い PVC は残してください。FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/controller-client-common/index.js
examples:
  - >-
    Warning VolumeResizeFailed resize volume "pvc-3f1a" by resizer "csi.example.com" failed: rpc
    error: code = Unimplemented desc = operation not supported by driver
near_misses:
  - >-
    rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService
