title: allowUnsupported must be set to true to run with this version
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'allowUnsupported must be set to true to run with this version'
  - 'ceph version check: the version does not meet the minimum version'
summary:
  en: This Rook release does not support the Ceph version in the CephCluster's image.
  ja: この Rook のリリースは、CephCluster のイメージの Ceph バージョンをサポートしていません。
explanation:
  en: >-
    Each Rook release supports a few major Ceph versions. If the message says "allowUnsupported",
    Ceph is usually too new for the operator. If it says "minimum version", Ceph is too old. The
    operator stops reconciling the cluster until the versions are compatible.
  ja: Rook の各リリースがサポートする Ceph のメジャーバージョンは限られています。allowUnsupported は通常 Ceph がオペレーターより新しいこと、minimum version は古すぎることを示します。両者が合うまで、オペレーターはクラスターの調整を止めます。
confirm:
  command: kubectl get cephcluster -n rook-ceph -o yaml
  en: Compare spec.cephVersion.image with the running version in status.
  ja: spec.cephVersion.image を、status にある稼働中のバージョンと比べます。
fix:
  en: >-
    If the image is too new, set it back to the running version and upgrade Rook first, one minor
    release at a time. If it is too old, move to a supported Ceph version by following Rook's Ceph
    upgrade guide.
  ja: イメージが新しすぎる場合は、稼働中のバージョンに戻し、先に Rook をマイナーリリース 1 つずつアップグレードします。古すぎる場合は、Rook の Ceph アップグレードガイドに従ってサポート対象のバージョンに移行します。
risk:
  en: >-
    A major Ceph upgrade cannot be rolled back. Do not bypass the version check with
    allowUnsupported, except on a test cluster.
  ja: Ceph のメジャーアップグレードは元に戻せません。allowUnsupported はテスト用のクラスターでのみ使ってください。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/version.go
  - https://github.com/rook/rook/issues/15630
  - https://github.com/rook/rook/issues/10720
examples:
  - >-
    failed the ceph version check: allowUnsupported must be set to true to run with this version
    "19.2.1-0 squid"
  - >-
    failed the ceph version check: the version does not meet the minimum version "18.2.0-0 reef"
near_misses:
  - >-
    detected ceph image version: "19.2.1-0 squid"
