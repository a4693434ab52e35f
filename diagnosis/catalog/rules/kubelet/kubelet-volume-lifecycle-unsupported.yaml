title: volume mode "Ephemeral" not supported by driver
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'volume mode "Ephemeral" not supported by driver'
  - 'volume mode "Persistent" not supported by driver'
unless:
  - 'secrets-store.csi.k8s.io (no CSIDriver object)'
summary:
  en: >-
    The mount failed because the driver's CSIDriver object is missing or does not allow this kind of
    volume (inline or PV).
  ja: ドライバーの CSIDriver オブジェクトがないか、この種類のボリューム(インラインまたは PV)を許可していないため、マウントに失敗しました。
explanation:
  en: >-
    A csi volume defined inline in a pod needs Ephemeral in the CSIDriver's volumeLifecycleModes,
    and a PV needs Persistent. Most disk drivers support only PVs. If the message says "no CSIDriver
    object", the driver is not fully installed or its name is misspelled.
  ja: Pod に直接書いた csi ボリュームには CSIDriver の volumeLifecycleModes に Ephemeral が、PV には Persistent が必要です。多くのディスクドライバーは PV だけに対応します。no CSIDriver object は、ドライバーのインストールが不完全か、名前が誤っていることを示します。
confirm:
  command: kubectl get csidriver
  en: Check that the driver is listed, and which modes appear under MODES.
  ja: ドライバーが一覧にあることを確認し、MODES を読みます。
fix:
  en: >-
    Use the kind of volume that the driver supports, usually a PVC. If the driver supports inline
    volumes, enable them in its chart. If the CSIDriver object is missing, install the driver.
  ja: ドライバーが対応する種類のボリューム(通常は PVC)を使います。ドライバーがインラインボリュームに対応している場合は、チャートで有効にします。CSIDriver オブジェクトがない場合は、ドライバーをインストールします。
risk:
  en: Enabling inline volumes lets anyone who can create pods choose the driver's mount parameters.
  ja: インラインボリュームを有効にすると、Pod を作成できる人は誰でもドライバーのマウントパラメーターを指定できます。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/csi/csi_mounter.go
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/716
examples:
  - >-
    mounter.SetupAt failed to check volume lifecycle mode: volume mode "Ephemeral" not supported by
    driver nfs.csi.k8s.io (only supports ["Persistent"])
near_misses:
  - >-
    volume mode "Ephemeral" not supported by driver secrets-store.csi.k8s.io (no CSIDriver object)
