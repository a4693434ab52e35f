title: 'Could not mount target "…": wrong number of fields (expected 6, got …)'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Could not mount target*wrong number of fields (expected 6'
context:
  - 'smb'
  - 'cifs'
overrides:
  - smb-mount-error
summary:
  en: >-
    The SMB mount failed, likely because the address of a share that is mounted on the node contains
    spaces.
  ja: SMB のマウントに失敗しました。ノードにマウントされている共有のアドレスに空白が含まれている可能性があります。
explanation:
  en: >-
    The driver reads /proc/mounts and expects six space-separated fields on each line. A space in
    the address of any share on the node can add fields, so the cause may be another volume.
  ja: ドライバーは /proc/mounts を読み取り、各行に空白で区切られた 6 つのフィールドがあることを前提とします。ノード上のどの共有でも、アドレスに空白があるとフィールドが増えることがあるため、別のボリュームが原因の場合もあります。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,SOURCE:.spec.csi.volumeAttributes.source
  en: Look for a PV whose SOURCE contains spaces.
  ja: SOURCE に空白を含む PV を探します。
fix:
  en: >-
    On the SMB server, rename the share or directory so that its name has no spaces. Then recreate
    the PV with the new address in its source attribute.
  ja: SMB サーバーで、共有またはディレクトリを空白のない名前に変更します。その後、source 属性に新しいアドレスを指定して PV を再作成します。
  by_hand: [recreate-pv]
risk:
  en: >-
    Set the reclaim policy to Retain before recreating a PV or PVC, or the data can be deleted.
    Renaming a share or directory breaks its other clients.
  ja: データが削除されないよう、PV や PVC の再作成の前に回収ポリシーを Retain にしてください。共有やディレクトリの名前を変えると、ほかのクライアントが使えなくなります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/629
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c6968057eeab711c5913fa6c26295759b6ceb3/pkg/smb/nodeserver.go
examples:
  - >-
    Could not mount target "/var/lib/kubelet/pods/9c7e/volumes/kubernetes.io~csi/pv-smb/mount":
    wrong number of fields (expected 6, got 8)
near_misses:
  - >-
    Failed to start ContainerManager: system validation failed - wrong number of fields (expected 6,
    got 7)
