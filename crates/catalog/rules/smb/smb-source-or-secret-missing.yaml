operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'username specified with no parameter'
  - 'source field is missing, current context'
  - 'Could not mount target*wrong number of fields (expected 6'
context:
  - 'smb'
  - 'cifs'
  - 'username specified with no parameter'
  - 'source field is missing'
overrides:
  - smb-mount-error
summary:
  en: >-
    The SMB mount failed, likely because the volume has no user name, or its share address is
    missing or contains spaces.
  ja: SMB のマウントに失敗しました。ボリュームにユーザー名がないか、共有のアドレスがないか、アドレスに空白が含まれている可能性があります。
explanation:
  en: >-
    The driver reads the share from the source attribute, and the user name from the username key of
    the node-stage Secret. If the message says "wrong number of fields", the driver cannot parse
    /proc/mounts. A space in the source of any share on the node can cause this.
  ja: ドライバーは共有のアドレスを source 属性から、ユーザー名を node-stage 用 Secret の username キーから読み取ります。"wrong number of fields" は /proc/mounts を解析できないことを示し、ノード上のいずれかの共有の source に空白があると発生することがあります。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,SOURCE:.spec.csi.volumeAttributes.source,SECRET:.spec.csi.nodeStageSecretRef.name
  en: >-
    Look for a missing Secret, or a source that is missing or contains spaces.
  ja: Secret の指定がない PV や、source がないか空白を含む PV を探します。
fix:
  en: >-
    If the PV's source (//server/share) is missing or contains spaces, or nodeStageSecretRef is
    missing, recreate the PV with correct values. Rename a share or directory whose name contains
    spaces. Put the keys username and password in the Secret. In a StorageClass, set
    csi.storage.k8s.io/node-stage-secret-name and csi.storage.k8s.io/node-stage-secret-namespace.
    For anonymous access, add guest to mountOptions.
  ja: PV の source (//server/share) がないか空白を含む場合、または nodeStageSecretRef がない場合は、正しい値で PV を再作成する。名前に空白を含む共有やディレクトリは名前を変更します。Secret には username と password のキーを設定します。StorageClass には csi.storage.k8s.io/node-stage-secret-name と csi.storage.k8s.io/node-stage-secret-namespace を設定します。匿名でアクセスする場合は、mountOptions に guest を追加します。
risk:
  en: >-
    Set the reclaim policy to Retain before recreating a PV or PVC, or the data can be deleted.
    Renaming a share or directory breaks its other clients.
  ja: データが削除されないよう、PV や PVC の再作成の前に回収ポリシーを Retain にしてください。共有やディレクトリの名前を変えると、ほかのクライアントが使えなくなります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c6968057eeab711c5913fa6c26295759b6ceb3/pkg/smb/nodeserver.go
  - https://github.com/piastry/cifs-utils/blob/25ba696a213f9a6d7b4fcdd157757695710c8886/mount.cifs.c
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/629
examples:
  - >-
    mount failed: exit status 1 Output: username specified with no parameter
  - >-
    GRPC error: rpc error: code = InvalidArgument desc = source field is missing, current context:
    map[]
  - >-
    Could not mount target "/var/lib/kubelet/pods/9c7e/volumes/kubernetes.io~csi/pv-smb/mount":
    wrong number of fields (expected 6, got 8)
near_misses:
  - >-
    mount error(13): Permission denied
  - >-
    Failed to start ContainerManager: system validation failed - wrong number of fields (expected 6,
    got 7)
