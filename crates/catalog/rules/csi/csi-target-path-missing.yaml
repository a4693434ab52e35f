operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'mount point does not exist'
  - '/mount: no such file or directory'
  - '/globalmount: no such file or directory'
  - 'stage volume*no such file or directory'
  - 'publish volume*no such file or directory'
  - 'target path*no such file or directory'
  - 'target dir*no such file or directory'
  - 'staging path*does not exist'
  - 'Failed to find parent dir'
unless:
  - 'dial unix'
  - 'vol_data.json'
  - '/dev/*no such file'
  - 'The file /dev/'
  - 'fork/exec'
  - 'mount error('
  - 'mount error 2'
  - 'reason given by server'
  - 'UnmountVolume'
  - 'unstage'
  - 'unpublish'
overrides:
  - csi-backend-not-found
  - nfs-provision-timeout
summary:
  en: >-
    The mount path was not found, likely because the driver uses the wrong kubelet directory or is
    too old to create the path.
  ja: ドライバーがマウント先のパスを見つけられません。kubelet ディレクトリの設定が誤っているか、ドライバーが古くパスを作成しない可能性があります。
explanation:
  en: >-
    The node plugin must mount the kubelet's directory at the same path as on the node. Most driver
    manifests assume /var/lib/kubelet, but MicroK8s, k0s and some RKE nodes use another directory.
    If the directory is correct, the driver may be too old: since Kubernetes 1.20, the kubelet no
    longer creates the target directory for the driver.
  ja: ノードプラグインは、kubelet のディレクトリをノードと同じパスにマウントする必要があります。多くのマニフェストは /var/lib/kubelet を前提としていますが、MicroK8s、k0s、一部の RKE のノードは別のディレクトリを使います。ディレクトリが一致している場合は、ドライバーが古い可能性があります。Kubernetes 1.20 以降、kubelet はマウント先のディレクトリを作成しません。
confirm:
  command: findmnt -l -t tmpfs -o TARGET | grep /pods/
  en: >-
    On the node, check the kubelet directory, which is the part before /pods/ in the output. Compare
    it with the hostPath volumes of the driver's DaemonSet.
  ja: ノードで実行します。/pods/ より前の部分を、ドライバーの DaemonSet の hostPath と比べます。
fix:
  en: >-
    If the driver's DaemonSet uses a different kubelet directory than the node, set the driver's
    kubelet directory (often the Helm value kubeletDir) to the node's directory. If the two already
    match, upgrade the driver.
  ja: ドライバーの DaemonSet がノードと異なる kubelet ディレクトリを使っている場合は、ドライバーの設定(多くは Helm の値 kubeletDir)をノードのディレクトリに合わせてください。一致している場合は、ドライバーをアップグレードします。
risk:
  en: >-
    The fix below restarts the driver's node plugin, which breaks existing mounts if the driver uses
    FUSE. If the kubelet directory was wrong, running pods may have written to the node's disk
    instead of their volumes. Copy that data before those pods restart.
  ja: ディレクトリが誤っていた場合、Pod がノードのディスクに書き込んでいることがあります。再起動の前にそのデータをコピーしてください。FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
sources:
  - https://github.com/quobyte/quobyte-csi-driver/issues/28
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/713
  - https://github.com/minio/directpv/issues/588
  - https://github.com/rook/rook/issues/9432
  - https://github.com/openebs/mayastor/issues/1531
  - https://github.com/k0sproject/k0s/issues/810
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f70e94a6037325f4eaba4660338dde448/docs/book/src/troubleshooting.md
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Unknown desc = mount failed:
    exit status 32 Output: mount: /var/lib/kubelet/pods/7d6f/volumes/kubernetes.io~csi/data/mount:
    mount point does not exist.
  - >-
    GRPC error: rpc error: code = Internal desc = failed stage volume: no such file or directory
near_misses:
  - >-
    mount: /mnt/data: mount point does not exist.
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = failed to
    stage volume: stat /dev/sdb: no such file or directory
