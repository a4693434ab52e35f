title: mount point does not exist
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
    Set the node's kubelet directory in the driver's chart, where the key's name varies. MicroK8s
    uses /var/snap/microk8s/common/var/lib/kubelet, and k0s uses /var/lib/k0s/kubelet.
  ja: ドライバーのチャートに、ノードの kubelet のディレクトリを設定します。キーの名前はチャートによって異なります。MicroK8s では /var/snap/microk8s/common/var/lib/kubelet、k0s では /var/lib/k0s/kubelet です。
  yaml: |
    # values.yaml
    kubeletDir: KUBELET_DIRECTORY
then:
  - en: If it is already correct, upgrade the driver.
    ja: すでに正しい場合は、ドライバーをアップグレードします。
risk:
  en: >-
    Running pods may have written to the node's disk instead of their volumes. Copy that data before
    they restart.
  ja: 実行中の Pod が、ボリュームではなくノードのディスクに書き込んでいることがあります。Pod が再起動する前に、そのデータをコピーしてください。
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
