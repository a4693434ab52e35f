title: 'error listing CSINodes: the server could not find the requested resource'
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'v1beta1.VolumeAttachment: the server could not find the requested resource'
  - 'v1beta1.CSINode: the server could not find the requested resource'
  - 'error listing CSINodes: the server could not find the requested resource'
  - 'no matches for kind "CSIDriver" in version "storage.k8s.io/v1beta1"'
summary:
  en: >-
    The CSI driver or its sidecars are likely too old for this cluster, which does not serve the
    beta storage API that they use.
  ja: CSI ドライバーやサイドカーが古すぎる可能性があります。使用しているベータ版のストレージ API が、このクラスターでは提供されていません。
explanation:
  en: >-
    Kubernetes 1.22 removed storage.k8s.io/v1beta1 for CSIDriver, CSINode, StorageClass and
    VolumeAttachment. Old csi-provisioner and csi-attacher images keep running, but cannot provision
    or attach volumes.
  ja: Kubernetes 1.22 で、CSIDriver、CSINode、StorageClass、VolumeAttachment の storage.k8s.io/v1beta1 が削除されました。古い csi-provisioner や csi-attacher のイメージは動き続けますが、ボリュームのプロビジョニングやアタッチはできません。
confirm:
  command: kubectl version
  en: >-
    Check whether the server is version 1.22 or later, and compare it with the versions that the
    installed driver supports.
  ja: サーバーが 1.22 以降であることを確認し、インストール済みのドライバーの対応バージョンと比べます。
fix:
  en: >-
    Upgrade the driver, with its sidecars and RBAC manifests, to a release that supports this
    Kubernetes version. If there is no such release, use newer csi-provisioner and csi-attacher
    images, and use storage.k8s.io/v1 in the manifests.
  ja: サイドカーと RBAC のマニフェストを含めて、ドライバーをこの Kubernetes のバージョンに対応するリリースにアップグレードします。該当するリリースがなければ、新しい csi-provisioner と csi-attacher のイメージを使い、マニフェストを storage.k8s.io/v1 に変更します。
risk:
  en: Upgrade the driver in place, because removing its CRDs can destroy its volumes.
  ja: CRD を削除するとボリュームが失われることがあるため、ドライバーはアンインストールせずにアップグレードしてください。
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1479
  - https://github.com/hetznercloud/csi-driver/issues/220
  - https://github.com/cubefs/cubefs-csi/issues/63
  - https://github.com/SynologyOpenSource/synology-csi/issues/2
examples:
  - >-
    failed to provision volume with StorageClass "fast": error generating accessibility
    requirements: error listing CSINodes: the server could not find the requested resource
  - >-
    Failed to list *v1beta1.VolumeAttachment: the server could not find the requested resource
near_misses:
  - >-
    Listing and watching *v1beta1.VolumeAttachment from k8s.io/client-go/informers/factory.go:135
