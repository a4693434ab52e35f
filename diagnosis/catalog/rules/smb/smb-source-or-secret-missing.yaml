title: username specified with no parameter
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'username specified with no parameter'
  - 'source field is missing, current context'
context:
  - 'smb'
  - 'cifs'
  - 'username specified with no parameter'
  - 'source field is missing'
overrides:
  - smb-mount-error
summary:
  en: The SMB mount failed, likely because the volume has no user name or no share address.
  ja: SMB のマウントに失敗しました。ボリュームにユーザー名または共有のアドレスがない可能性があります。
explanation:
  en: >-
    The driver reads the share's address from the source attribute, and the user name from the
    username key of the node-stage Secret.
  ja: ドライバーは共有のアドレスを source 属性から、ユーザー名を node-stage 用 Secret の username キーから読み取ります。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,SOURCE:.spec.csi.volumeAttributes.source,SECRET:.spec.csi.nodeStageSecretRef.name
  en: Check whether the PV's SOURCE or SECRET column is empty or shows <none>.
  ja: PV の SOURCE 列や SECRET 列が空または <none> になっていないかを確認します。
fix:
  en: >-
    If the PV has no source (//server/share) or no nodeStageSecretRef, recreate it with both. Put
    the keys username and password in the Secret. In a StorageClass, set
    csi.storage.k8s.io/node-stage-secret-name and csi.storage.k8s.io/node-stage-secret-namespace.
    For anonymous access, add guest to mountOptions.
  ja: PV に source (//server/share) または nodeStageSecretRef がない場合は、両方を指定して PV を再作成します。Secret には username と password のキーを設定します。StorageClass には csi.storage.k8s.io/node-stage-secret-name と csi.storage.k8s.io/node-stage-secret-namespace を設定します。匿名でアクセスする場合は、mountOptions に guest を追加します。
risk:
  en: Set the reclaim policy to Retain before recreating a PV or PVC, or the data can be deleted.
  ja: データが削除されないよう、PV や PVC の再作成の前に回収ポリシーを Retain にしてください。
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
near_misses:
  - >-
    mount error(13): Permission denied
  - >-
    Failed to start ContainerManager: system validation failed - wrong number of fields (expected 6,
    got 7)
