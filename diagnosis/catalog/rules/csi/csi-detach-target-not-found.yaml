title: 'ControllerUnpublishVolume, error: rpc error: code = NotFound'
operation: detach
persistence: unknown
confidence: generic
patterns:
  - 'failed to detach: rpc error*code = NotFound'
  - 'Detach failed*code = NotFound'
  - 'ControllerUnpublishVolume*code = NotFound'
  - 'failed to detach: rpc error*Can''t find disk in instance'
summary:
  en: >-
    The detach keeps failing, likely because the VM or the disk was deleted and the driver reports
    that as an error.
  ja: VM またはディスクが削除済みで、ドライバーがそれをエラーとして返すため、デタッチが失敗し続けている可能性があります。
explanation:
  en: >-
    The attacher assumes that the volume is still attached after any error, including NotFound. The
    VolumeAttachment therefore remains, and blocks deleting the PV or attaching it elsewhere.
    Credentials for the wrong project or region can also make an existing VM appear missing.
  ja: アタッチャーは、NotFound を含むどのエラーでも、ボリュームがまだアタッチされているとみなします。そのため VolumeAttachment が残り、PV の削除や別のノードへのアタッチを妨げます。認証情報のプロジェクトやリージョンが違う場合も、存在する VM が見つからなくなります。
confirm:
  command: kubectl get volumeattachment
  en: >-
    Find the PV's node, and check in the storage system whether that VM and the disk exist and are
    attached.
  ja: PV のノードを調べ、その VM とディスクが存在するか、アタッチされているかをストレージシステムで確認します。
fix:
  en: Check the driver's project and region, and upgrade the driver.
  ja: ドライバーのプロジェクトとリージョンを確認し、ドライバーをアップグレードします。
then:
  - en: If the error persists, take a snapshot of the disk if it still exists, and protect the PV.
    ja: エラーが続く場合は、ディスクが残っていればスナップショットを取り、PV を保護します。
    action: retain-pv
  - en: >-
      Only if the storage system shows the disk as detached, remove that one VolumeAttachment's
      finalizer.
    ja: ディスクがデタッチ済みであるとストレージシステムで確認できた場合に限り、その VolumeAttachment だけからファイナライザーを外します。
    risky: true
risk:
  en: >-
    If the disk is still attached, removing the finalizer can let two nodes write to it and corrupt
    it.
  ja: ディスクがまだアタッチされていると、ファイナライザーを外した後に 2 台のノードが書き込み、破損することがあります。
lesson: volumes
sources:
  - https://github.com/huaweicloud/huaweicloud-csi-driver/issues/171
  - https://github.com/huaweicloud/huaweicloud-csi-driver/issues/175
  - https://github.com/deckhouse/yandex-csi-driver/issues/6
  - https://github.com/kubernetes-csi/external-attacher/pull/165
examples:
  - >-
    GRPC call /csi.v1.Controller/ControllerUnpublishVolume, error: rpc error: code = NotFound
  - >-
    Error processing "csi-ad48": failed to detach: rpc error: code = Internal desc = Request
    validation error: Can't find disk in instance "fhm1"
near_misses:
  - >-
    GRPC call: /csi.v1.Controller/ControllerUnpublishVolume
