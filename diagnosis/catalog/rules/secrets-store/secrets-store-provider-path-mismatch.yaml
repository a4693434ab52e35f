title: 'secrets-store csi driver failed to write …: no such file or directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to mount objects, error: failed to write file*no such file or directory'
  - 'secrets-store csi driver failed to write*no such file or directory'
summary:
  en: >-
    The Secrets Store provider cannot write the secret files, likely because its pod does not mount
    the kubelet's pods directory.
  ja: Secrets Store のプロバイダーがシークレットのファイルを書き込めません。プロバイダーの Pod が kubelet の pods ディレクトリをマウントしていない可能性があります。
explanation:
  en: >-
    A provider that writes files needs the kubelet's pods directory at the same path as on the node.
    The manifests assume /var/lib/kubelet/pods, so the path does not exist in the provider's
    container if the kubelet uses another directory (--root-dir).
  ja: ファイルを書き込むプロバイダーには、kubelet の pods ディレクトリがノードと同じパスで必要です。マニフェストは /var/lib/kubelet/pods を前提としているため、kubelet が別のディレクトリ(--root-dir)を使っていると、プロバイダーのコンテナにそのパスがありません。
confirm:
  command: findmnt -l -t tmpfs -o TARGET | grep /pods/
  en: >-
    On the pod's node, find the kubelet directory, which is the part before /pods/ in the output. A
    directory other than /var/lib/kubelet points to this cause.
  ja: Pod のノードで実行します。出力の /pods/ より前の部分が kubelet のディレクトリです。/var/lib/kubelet 以外であれば、これが原因と考えられます。
fix:
  en: >-
    In the DaemonSets of the provider and of the Secrets Store CSI Driver, set both the hostPath and
    the mountPath of the pods directory to its actual path on the node.
  ja: プロバイダーと Secrets Store CSI Driver の DaemonSet で、pods ディレクトリの hostPath と mountPath の両方を、ノード上の実際のパスに設定します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/troubleshooting.md
  - https://github.com/hashicorp/vault-helm/pull/628
examples:
  - >-
    error making mount request: secrets-store csi driver failed to write db at
    /data/kubelet/pods/a949/volumes/kubernetes.io~csi/vault/mount: open
    /data/kubelet/pods/a949/volumes/kubernetes.io~csi/vault/mount/db: no such file or directory
near_misses:
  - >-
    failed to write file: no space left on device
