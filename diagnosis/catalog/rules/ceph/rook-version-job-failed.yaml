title: failed waiting for results ConfigMap rook-ceph-csi-detect-version
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to complete ceph version job'
  - 'failed to complete ceph CSI version job'
  - 'failed waiting for results ConfigMap rook-ceph'
  - 'unknown ceph major version. failed to'
  - 'failed to determine if ConfigMap rook-ceph-*is preexisting'
  - 'failed to get pod. Get *namespaces/rook*i/o timeout'
unless:
  - 'context canceled'
summary:
  en: >-
    Rook cannot set up Ceph, likely because its operator or version detection pod cannot reach the
    API server or cannot start.
  ja: Rook が Ceph をセットアップできません。operator かバージョン検出用の Pod が API サーバーに接続できないか、起動できない可能性があります。
explanation:
  en: >-
    Before it starts Ceph or the CSI driver, the operator runs a detect-version Job that reports
    back through a ConfigMap. A broken pod network, a firewall, a NetworkPolicy, a taint or an image
    that cannot be pulled blocks it, and PVCs stay Pending.
  ja: operator は Ceph や CSI ドライバーを起動する前に detect-version Job を実行し、結果を ConfigMap で受け取ります。Pod ネットワークの障害、ファイアウォール、NetworkPolicy、taint、取得できないイメージがこれを妨げると、PVC は Pending のままになります。
confirm:
  command: kubectl get pods -n rook-ceph -o wide
  en: >-
    Check whether a detect-version or operator pod is Pending or failing. Its events or log give the
    reason.
  ja: detect-version か operator の Pod が Pending か、失敗していることを確認します。理由はそのイベントかログに表示されます。
fix:
  en: >-
    If the message says "i/o timeout", fix the CNI, firewall or NetworkPolicy so that pods can reach
    the kubernetes Service. Otherwise, correct cephVersion.image, make sure that the images can be
    pulled, or add tolerations under spec.placement.
  ja: >-
    "i/o timeout" の場合は、Pod が kubernetes Service に接続できるよう CNI、ファイアウォール、NetworkPolicy を修正します。それ以外の場合は、cephVersion.image を修正するか、イメージを取得できるようにするか、spec.placement に toleration を追加します。
risk:
  en: >-
    On an existing cluster, changing the version in cephVersion.image restarts every Ceph daemon
    with that version. Do not set an older one.
  ja: 既存のクラスターで cephVersion.image を別のバージョンにすると、Ceph のすべてのデーモンがそのバージョンで再起動します。古いバージョンは指定しないでください。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/controller/version.go
  - https://github.com/rook/rook/issues/5561
  - https://github.com/rook/rook/issues/6994
  - https://github.com/rook/rook/issues/2461
  - https://github.com/rook/rook/issues/2274
  - https://github.com/rook/rook/issues/2895
  - https://github.com/elastisys/compliantkubernetes-apps/issues/1329
examples:
  - >-
    failed to complete ceph CSI version job: failed to run CmdReporter rook-ceph-csi-detect-version
    successfully. failed waiting for results ConfigMap rook-ceph-csi-detect-version. timed out
    waiting for results ConfigMap
near_misses:
  - >-
    Retrying 20 more times every 2 seconds for ConfigMap rook-ceph-detect-version to be deleted
