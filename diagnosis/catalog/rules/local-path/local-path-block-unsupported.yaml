title: does not support block volume provisioning
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'does not support block volume provisioning'
summary:
  en: >-
    The PVC requests volumeMode Block, but the provisioner of its StorageClass creates only
    filesystem volumes.
  ja: PVC は volumeMode Block を要求していますが、StorageClass のプロビジョナーはファイルシステムのボリュームしか作成できません。
explanation:
  en: >-
    Local Path Provisioner, the default on k3s and kind, and minikube's provisioner create
    directories, not devices. Rook's OSD PVCs and virtual machine disks often request a raw block
    device.
  ja: k3s や kind のデフォルトである Local Path Provisioner や minikube のプロビジョナーが作成するのは、デバイスではなくディレクトリです。Rook の OSD の PVC や仮想マシンのディスクは、raw ブロックデバイスを要求することがよくあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check whether the PVC is Pending and its VolumeMode is Block.
  ja: PVC が Pending で、VolumeMode が Block であることを確認します。
fix:
  en: >-
    If the application accepts a directory, recreate the Pending PVC with volumeMode: Filesystem and
    use volumeMounts. Otherwise, use a block-capable StorageClass, such as TopoLVM or Longhorn, or a
    local PV with volumeMode: Block on an unused disk.
  ja: >-
    アプリケーションがディレクトリを使えるなら、Pending の PVC を volumeMode: Filesystem で再作成し、volumeMounts を使います。そうでなければ、TopoLVM や Longhorn などブロック対応の StorageClass か、未使用のディスクを指す volumeMode: Block の local PV を使います。
  by_hand: [recreate-pvc]
risk:
  en: >-
    Recreate a PVC only while it is Pending. If you provide a disk as a block volume, the
    application overwrites its contents.
  ja: PVC の再作成は Pending の間だけにしてください。ディスクをブロックボリュームとして渡すと、その内容はアプリケーションに上書きされます。
lesson: volumes
sources:
  - https://github.com/rancher/local-path-provisioner/issues/463
  - https://github.com/kubernetes/minikube/issues/8295
examples:
  - >-
    "Failed to provision volume" err="rancher.io/local-path does not support block volume
    provisioning"
near_misses:
  - >-
    External provisioner is provisioning volume for claim "default/block"
