title: the server could not find the requested resource
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'the server could not find the requested resource'
  - 'no matches for kind'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver requests an API that the cluster does not serve, likely because the driver or a
    sidecar is too old, or a CRD is missing.
  ja: ドライバーが、クラスターにない API を要求しています。ドライバーやサイドカーが古すぎるか、CRD がない可能性があります。
explanation:
  en: >-
    Kubernetes removes beta APIs over time, so a cluster upgrade can break an old driver. A driver
    that is newer than the cluster fails in the same way. Helm does not upgrade the CRDs in a
    chart's crds directory.
  ja: Kubernetes はベータ版の API を順次削除するため、クラスターをアップグレードすると古いドライバーが動かなくなることがあります。クラスターより新しいドライバーでも同じエラーになります。Helm は、チャートの crds ディレクトリにある CRD をアップグレードしません。
confirm:
  command: kubectl api-resources -o wide
  en: >-
    Look for the kind that the error names. The cause is confirmed if the kind is missing, or if its
    API version differs from the one that the driver requests.
  ja: エラーにある種類を探します。存在しないか、API バージョンがドライバーの要求と異なることを確認します。
fix:
  en: >-
    Upgrade the driver and its sidecars to a release that supports this Kubernetes version, and
    apply that release's CRDs and RBAC manifests.
  ja: ドライバーとサイドカーを、この Kubernetes のバージョンに対応するリリースにアップグレードし、そのリリースの CRD と RBAC のマニフェストを適用します。
risk:
  en: >-
    Upgrade the driver in place, because removing its CRDs can destroy its volumes. The upgrade
    restarts the node plugin, which breaks existing mounts if it uses FUSE.
  ja: ドライバーの CRD を削除するとボリュームを失うことがあるため、アンインストールせずにアップグレードしてください。FUSE を使うノードプラグインを再起動すると、そのマウントが切断されます。
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1479
  - https://github.com/hetznercloud/csi-driver/issues/220
  - https://github.com/cubefs/cubefs-csi/issues/63
  - https://github.com/SynologyOpenSource/synology-csi/issues/2
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = the
    server could not find the requested resource (post volumes.example.com)
near_misses:
  - >-
    error: no matches for kind "Ingress" in version "extensions/v1beta1"
