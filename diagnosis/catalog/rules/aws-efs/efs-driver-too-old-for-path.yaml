title: 'mounting …:/ failed, reason given by server: No such file or directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'amazonaws.com:/*:/ failed, reason given by server: No such file or directory'
  - 'mounting 127.0.0.1:/*:/ failed, reason given by server: No such file or directory'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'amazon-efs'
  - 'aws-efs'
  - 'mount.efs'
  - 'fsap-'
  - '.efs.*.amazonaws.com'
  - '"efs-'
  - 'Could not mount "fs-*:/"'
unless:
  - 'amazonaws.com:/ failed'
  - '127.0.0.1:/ failed'
overrides:
  - efs-path-not-found
summary:
  en: >-
    The EFS mount failed, likely because the EFS CSI driver is too old to support a path in the PV's
    volumeHandle.
  ja: EFS のマウントに失敗しました。EFS CSI ドライバーが古く、PV の volumeHandle 内のパスに対応していない可能性があります。
explanation:
  en: >-
    Versions of the driver before 0.3.0 treat the whole volumeHandle as the file system ID and
    append ":/" to it. The resulting path does not exist on the file system, even if the intended
    directory does.
  ja: 0.3.0 より前のドライバーは、volumeHandle 全体をファイルシステム ID として扱い、末尾に「:/」を付けます。そのため、目的のディレクトリがあっても、ファイルシステムに存在しないパスになります。
confirm:
  command: kubectl get daemonset efs-csi-node -n kube-system -o wide
  en: Compare the driver's version in the IMAGES column with the current release.
  ja: IMAGES 列にあるドライバーのバージョンを、現行のリリースと比べます。
fix:
  en: >-
    Upgrade the EFS CSI driver to 0.3.0 or later. If you cannot upgrade, use a PV whose volumeHandle
    is only the file system ID, and select the directory with subPath in the pod.
  ja: EFS CSI ドライバーを 0.3.0 以降にアップグレードします。できない場合は、volumeHandle がファイルシステム ID だけの PV を使い、Pod の subPath でディレクトリを指定します。
risk:
  en: Upgrading the driver can hang a node's existing EFS mounts, so drain each node first.
  ja: ドライバーをアップグレードするとノードの既存の EFS マウントがハングすることがあるため、先に各ノードを drain してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/node.go
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/110
examples:
  - >-
    Mounting arguments: -t efs fs-0abc:/dir1:/ /var/lib/kubelet/pods/1f0c/mount Output: mount.nfs4:
    mounting fs-0abc.efs.us-east-1.amazonaws.com:/dir1:/ failed, reason given by server: No such
    file or directory
near_misses:
  - >-
    mount.nfs4: mounting fs-0abc.efs.us-east-1.amazonaws.com:/dir1 failed, reason given by server:
    No such file or directory
  - >-
    mount.nfs4: mounting fs-0abc.efs.us-east-1.amazonaws.com:/ failed, reason given by server: No
    such file or directory
