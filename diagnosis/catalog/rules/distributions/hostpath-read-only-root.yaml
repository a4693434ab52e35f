title: 'failed to mkdir "…": mkdir …: read-only file system'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'failed to mkdir "*read-only file system'
  - 'error while creating mount source path*read-only file system'
  - 'failed for volume "*" : mkdir /*: read-only file system'
  - 'failed to mkdir *: mkdir *read-only file system'
unless:
  - 'mkdir /var/lib/kubelet'
summary:
  en: >-
    The hostPath cannot be created, likely because the node's operating system has a read-only root
    filesystem.
  ja: hostPath を作成できません。ノードの OS のルートファイルシステムが読み取り専用である可能性があります。
explanation:
  en: >-
    Container-Optimized OS, Talos, Flatcar and Bottlerocket keep most of the root filesystem
    read-only, so a missing hostPath cannot be created there. Docker installed as a snap has a
    similar limit. On other nodes, a disk error may have made the filesystem read-only.
  ja: Container-Optimized OS、Talos、Flatcar、Bottlerocket はルートファイルシステムの大部分が読み取り専用のため、存在しない hostPath を作成できません。snap 版の Docker にも同様の制限があります。それ以外のノードでは、ディスクエラーで読み取り専用になった場合があります。
confirm:
  command: kubectl get nodes -o wide
  en: Check the OS-IMAGE column for an immutable operating system.
  ja: OS-IMAGE 列で、イミュータブルな OS かどうかを確認します。
fix:
  en: >-
    Move the hostPath to a writable directory, usually under /var, or use a PVC. For a driver or
    provisioner, change the path in its Helm values. If Docker is a snap, back up its volumes and
    install the regular package instead.
  ja: hostPath を書き込み可能なディレクトリ(通常は /var の下)に移すか、PVC を使います。ドライバーやプロビジョナーでは、Helm の values でパスを変更します。Docker が snap 版の場合は、ボリュームをバックアップしてから通常のパッケージに置き換えます。
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          hostPath:
            path: /var/lib/APP_NAME
            type: DirectoryOrCreate
risk:
  en: >-
    Changing a hostPath does not move existing data. Never change Rook's dataDirHostPath on a
    running cluster.
  ja: hostPath を変更しても既存のデータは移動しません。稼働中のクラスターで Rook の dataDirHostPath を変更しないでください。
sources:
  - https://github.com/kubeovn/kube-ovn/issues/4468
  - https://github.com/rook/rook/issues/2279
  - https://github.com/hpe-storage/csi-driver/issues/379
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/2105
  - https://github.com/apecloud/kubeblocks/issues/7489
  - https://github.com/rook/rook/issues/3139
examples:
  - >-
    Error: failed to generate container "5102" spec: failed to generate spec: failed to mkdir
    "/mnt/data": mkdir /mnt/data: read-only file system
  - >-
    Error response from daemon: error while creating mount source path '/mnt/data': mkdir /mnt/data:
    read-only file system
  - >-
    MountVolume.SetUp failed for volume "data" : mkdir /opt/local-path-provisioner: read-only file
    system
near_misses:
  - >-
    mkdir: cannot create directory '/app/cache': Read-only file system
