title: MountVolume.SetUp failed for volume … DeadlineExceeded desc = context deadline exceeded
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*code = DeadlineExceeded'
  - 'An operation with the given Volume*already exists'
  - 'An operation with the given volume*is already in progress'
unless:
  - 'failed to provision volume'
  - 'CreateVolume'
  - 'DeleteVolume'
  - 'AttachVolume.Attach'
  - 'deletion failed'
  - 'UnmountVolume'
  - 'UnmountDevice'
summary:
  en: >-
    The mount is hanging, likely because the node cannot reach the storage server or the driver is
    still preparing a large volume.
  ja: マウントが終わりません。ノードからストレージサーバーに到達できないか、ドライバーが大きなボリュームをまだ準備している可能性があります。
explanation:
  en: >-
    The kubelet's call to the CSI node plugin timed out. Until that call ends, the plugin may reject
    retries with "operation already exists". The cause can be a blocked network path, a filesystem
    check or an ownership change on many files.
  ja: kubelet から CSI ノードプラグインへの呼び出しがタイムアウトしました。その処理が終わるまで、再試行は operation already exists で拒否されることがあります。通信の遮断のほか、ファイルシステムの検査や大量のファイルの所有権の変更に時間がかかっている場合もあります。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the last step that was logged for this volume. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's node plugin pod on the affected node.
  ja: このボリュームについて最後に記録された処理を確認します。DRIVER_POD と DRIVER_NAMESPACE は、該当ノードで動くドライバーのノードプラグインの Pod の名前と Namespace に置き換えてください。
fix:
  en: >-
    Check DNS, routes and firewall rules from the node to the storage server. Do not interrupt a
    plugin that is formatting or checking the filesystem.
  ja: ノードからストレージサーバーへの DNS、経路、ファイアウォールのルールを確認します。フォーマットやファイルシステムの検査の途中であれば、プラグインを中断しないでください。
then:
  - en: If the pod has an fsGroup and the volume has many files, skip the repeated ownership change.
    ja: Pod に fsGroup があり、ボリュームのファイルが多い場合は、毎回の所有者の変更を省きます。
    by_hand: [change-pod-template]
    yaml: |
      # Pod template
      spec:
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1989
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1955
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/node.go
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = DeadlineExceeded desc = context
    deadline exceeded
  - >-
    MountVolume.MountDevice failed for volume "data" : rpc error: code = Aborted desc = An operation
    with the given Volume ID 42 already exists
near_misses:
  - >-
    Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline
    exceeded
  - >-
    failed to provision volume with StorageClass "fast": an operation with the given Volume ID
    pvc-a8b6 already exists
causes:
  - id: nfs-mount-timeout
    driver: nfs
    title: mount volume … to … timeout after 110s
    patterns:
      - 'mount volume *:/* to * timeout after'
      - 'MountVolume.SetUp failed*deadline exceeded'
      - 'MountVolume.SetUp failed*desc = time out'
      - 'MountVolume.SetUp failed*operation with the given Volume ID'
    context:
      - 'nfs.csi.k8s.io'
      - 'csi-nfs'
      - 'nfs-csi'
      - 'timeout after 110s'
    summary:
      en: The NFS CSI mount hangs, likely because the node cannot reach the NFS server.
      ja: NFS CSI のマウントが応答しません。ノードから NFS サーバーに到達できない可能性があります。
    confirm:
      command: nc -vz -w 5 NFS_SERVER 2049
      en: >-
        Check whether the NFS port is reachable from the pod's node. Use the volume's server address
        (NFS_SERVER).
      ja: Pod のノードで、ボリュームのサーバーアドレスを指定して実行します。失敗すれば、NFS のポートに到達できていません。
    fix:
      en: >-
        Allow TCP 2049 from the nodes, and only from them, to the server. NFSv3 also needs port 111
        and the mountd port.
      ja: ノードだけを送信元として、サーバーへの TCP 2049 を許可します。NFSv3 ではポート 111 と mountd のポートも必要です。
    then:
      - en: >-
          If the pod has an fsGroup and the volume has many files, skip the repeated ownership
          change.
        ja: Pod に fsGroup があり、ボリュームのファイルが多い場合は、毎回の所有者の変更を省きます。
        by_hand: [change-pod-template]
        yaml: |
          # Pod template
          spec:
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
    sources:
      - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/pkg/nfs/nodeserver.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = mount volume
        10.0.0.5:/export to /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/data/mount timeout
        after 110s
    near_misses:
      - >-
        MountVolume.SetUp failed for volume "data" : rpc error: code = DeadlineExceeded desc =
        context deadline exceeded
  - id: azure-mount-timeout
    driver: azure
    title: MountVolume.MountDevice failed for volume … context deadline exceeded
    patterns:
      - 'MountVolume.*failed*deadline exceeded'
      - 'mount operation timed out after'
      - 'MountVolume.*An operation with the given Volume ID*already exists'
      - 'mount with azurefile proxy timed out'
    context:
      - 'file.core.windows.net'
      - 'file.core.chinacloudapi.cn'
      - 'file.core.usgovcloudapi.net'
      - 'file.csi.azure.com'
      - 'kubernetes.io~azure-file'
      - 'kubernetes.io/azure-file'
      - 'azurefile'
      - 'aka.ms/filemounterror'
      - 'blob.csi.azure.com'
      - 'blobfuse'
      - 'azureblob'
      - 'blob.core.windows.net'
      - 'aka.ms/blobmounterror'
    summary:
      en: >-
        The Azure Files or Blob mount timed out, likely because the node cannot reach the storage
        account.
      ja: Azure Files または Blob のマウントがタイムアウトしました。ノードがストレージアカウントに接続できない可能性があります。
    confirm:
      command: nc -vz STORAGE_ACCOUNT.file.core.windows.net 445
      en: >-
        On the pod's node, check whether the storage account is reachable. A timeout confirms the
        cause. Replace STORAGE_ACCOUNT with the PV's account. For NFS or Blob Storage, adjust the
        host and port.
      ja: PV のアカウントを指定し、Pod のノードで実行します。タイムアウトすれば、これが原因です。NFS や Blob Storage では、ホストとポートを読み替えます。
    fix:
      en: >-
        Allow the nodes to reach the account: port 445 for SMB, 2049 for Files NFS, 443 for
        BlobFuse, or 111 and 2048 for Blob NFS. Link any private DNS zone to their virtual network.
        For a large NFS share, set fsGroupChangePolicy: OnRootMismatch.
      ja: >-
        ノードからアカウントへの通信を許可します。ポートは SMB が 445、Files の NFS が 2049、BlobFuse が 443、Blob の NFS が 111 と 2048 です。プライベート DNS ゾーンがあれば、ノードの仮想ネットワークにリンクします。大きな NFS 共有では fsGroupChangePolicy: OnRootMismatch を設定します。
    sources:
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/pkg/azurefile/nodeserver.go
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0669150be50ea63169ec3dcc082e048b07be931f/support/azure/azure-kubernetes/storage/mounting-azure-blob-storage-container-fail.md
    examples:
      - >-
        MountVolume.MountDevice failed for volume "azurefile" : rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
      - >-
        MountVolume.MountDevice failed for volume "pv-blobfuse" : rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
    near_misses:
      - >-
        MountVolume.MountDevice failed for volume "data" : rpc error: code = DeadlineExceeded desc =
        context deadline exceeded
  - id: ceph-mount-stuck
    driver: ceph
    title: an operation with the given Volume ID … already exists
    patterns:
      - 'an operation with the given Volume ID 0001-*already exists'
      - 'MountVolume.MountDevice failed*deadline exceeded'
      - 'rbd: map failed: (110) Connection timed out'
      - 'rbd: map failed: (5) Input/output error'
      - 'mount error 110 = Connection timed out'
      - 'Timeout waiting for the command rbd to return'
      - 'rbd: map failed with error an error (exit status 110)'
      - 'Slow GRPC call /csi.v1.Node/NodeStageVolume'
    context:
      - 'csi.ceph.com'
      - 'rook-ceph'
      - 'csi-rbdplugin'
      - 'csi-cephfsplugin'
      - 'Volume ID 0001-00'
      - 'rbd: map failed'
      - '-t ceph'
      - 'cephfs'
      - 'libceph'
      - 'the command rbd'
      - 'Req-ID: 0001-00'
      - 'Slow GRPC call'
    unless:
      - 'failed to provision volume'
      - 'DeleteVolume'
      - 'deletion failed'
    summary:
      en: >-
        A Ceph mount or other volume operation hangs, likely because the driver cannot reach the
        monitors or OSDs, or Ceph is unhealthy.
      ja: Ceph のマウントなどのボリューム操作が終わりません。ドライバーがモニターや OSD に接続できないか、Ceph が正常でない可能性があります。
    confirm:
      command: dmesg -T | grep -iE 'ceph|rbd'
      en: >-
        As root on the pod's node, check the kernel log. Socket errors identify an unreachable
        monitor or OSD. A "feature set mismatch" error means that the kernel needs upgrading.
      ja: Pod のノードで root として実行します。ソケットエラーには、接続できないモニターや OSD が表示されます。"feature set mismatch" ならカーネルの更新が必要です。
    fix:
      en: >-
        Fix any problem that ceph status reports, and allow TCP 3300, 6789 and 6800-7568 from the
        node to Ceph.
      ja: ceph status が示す問題を解消し、ノードから Ceph への TCP 3300、6789、6800-7568 を許可します。
    then:
      - en: If the mount stays stuck, delete the Ceph CSI node plugin's pod on that node.
        ja: マウントが進まない場合は、そのノードの Ceph CSI ノードプラグインの Pod を削除します。
        risky: true
        command: kubectl delete pod DRIVER_POD -n DRIVER_NAMESPACE --wait=false
    risk:
      en: >-
        Restarting the plugin breaks the node's ceph-fuse and rbd-nbd mounts, and interrupts any
        running fsck or mkfs.
      ja: プラグインを再起動すると、ノードの ceph-fuse と rbd-nbd のマウントが使えなくなり、実行中の fsck や mkfs も中断します。
    sources:
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/idlocker.go
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/ceph-mount-corruption.md
      - https://github.com/rook/rook/issues/9928
      - https://github.com/ceph/ceph-csi/issues/634
      - https://github.com/ceph/ceph-csi/issues/2397
      - https://github.com/rook/rook/issues/2541
      - https://github.com/rook/rook/issues/12759
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/csi-common/utils.go
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-df5f" : rpc error: code = Aborted desc = an
        operation with the given Volume ID 0001-0009-rook-ceph-0000000000000001-8d0ba728 already
        exists
      - >-
        MountVolume.MountDevice failed for volume "pvc-318e" : rpc error: code = Internal desc =
        rbd: map failed exit status 110, rbd output: rbd: sysfs write failed rbd: map failed: (110)
        Connection timed out
      - >-
        failed to map image replicapool/pvc-1f0c: Failed to complete 'rbd': Timeout waiting for the
        command rbd to return.
    near_misses:
      - >-
        MountVolume.MountDevice failed for volume "pvc-df5f" : rpc error: code = Aborted desc = An
        operation with the given Volume ID vol-0a1b already exists
  - id: longhorn-mount-timeout
    driver: longhorn
    title: MountVolume.MountDevice failed for volume … context deadline exceeded
    patterns:
      - 'MountVolume.*deadline exceeded'
    context:
      - 'driver.longhorn.io'
    summary:
      en: >-
        The Longhorn mount timed out, likely because the node cannot reach the NFS server of a
        ReadWriteMany volume.
      ja: Longhorn のマウントがタイムアウトしました。ノードから ReadWriteMany ボリュームの NFS サーバーに接続できない可能性があります。
    confirm:
      command: kubectl logs -n longhorn-system -l app=longhorn-csi-plugin -c longhorn-csi-plugin --prefix --tail=100
      en: >-
        Check the CSI plugin's log. "mount.nfs: Connection timed out" confirms a network problem.
      ja: >-
        「mount.nfs: Connection timed out」があれば、ネットワークの問題です。
    fix:
      en: >-
        For a ReadWriteMany volume, make sure that the share-manager pod is running, allow TCP 2049
        to it from the nodes, and restart any failing CNI pod. If Flannel is outdated, upgrade it or
        run ethtool -K flannel.1 tx-checksum-ip-generic off on every node. For a ReadWriteOnce
        volume, wait for formatting or the filesystem check to finish.
      ja: RWX では、share-manager Pod を稼働させ、ノードからの TCP 2049 を許可し、障害のある CNI の Pod を再起動します。古い Flannel はアップグレードするか、全ノードで ethtool -K flannel.1 tx-checksum-ip-generic off を実行します。ReadWriteOnce では、フォーマットや検査の完了を待ちます。
    risk:
      en: >-
        Restarting or upgrading the CNI can interrupt the node's pod traffic, including replication.
      ja: CNI の再起動やアップグレードで、レプリケーションを含むノードの Pod の通信が中断することがあります。
    sources:
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-failed-rwx-mount-due-to-connection-timeout.md
      - https://github.com/longhorn/longhorn/issues/7503
    examples:
      - >-
        driver.longhorn.io: MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code =
        DeadlineExceeded desc = context deadline exceeded
    near_misses:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
  - id: smb-mount-timeout
    driver: smb
    title: MountVolume.MountDevice failed for volume … context deadline exceeded
    patterns:
      - 'MountVolume.*failed*deadline exceeded'
      - 'MountVolume.*An operation with the given Volume ID*already exists'
      - 'volume(*) mount "//*timeout after'
    context:
      - 'smb.csi.k8s.io'
      - 'csi-smb'
      - '-t cifs'
      - 'pv-smb'
      - 'pvc-smb'
      - 'smbcreds'
      - 'mount "//'
    summary:
      en: The SMB mount timed out, likely because the node cannot reach the server on TCP port 445.
      ja: SMB のマウントがタイムアウトしました。ノードがサーバーの TCP ポート 445 に接続できない可能性があります。
    confirm:
      command: nc -vz SMB_SERVER 445
      en: >-
        On the pod's node, check whether port 445 is reachable. A timeout confirms the cause.
        Use the server in the PV's source (SMB_SERVER).
      ja: PV の source のサーバーを指定し、Pod のノードで実行します。タイムアウトすれば、これが原因です。
    fix:
      en: >-
        Allow TCP 445 from the nodes to the server. On Windows, also unlock the account, or restart
        CSI Proxy if it does not respond.
      ja: ノードからサーバーへの TCP 445 を許可します。Windows では、アカウントのロックも解除し、CSI Proxy が応答しなければ再起動します。
    then:
      - en: >-
          If PVs share a volumeHandle, set their reclaim policy to Retain and recreate them with
          unique handles.
        ja: 複数の PV の volumeHandle が同じ場合は、回収ポリシーを Retain にしてから、一意の値で再作成します。
    risk:
      en: Never open port 445 to the internet. Recreating a PV without Retain can delete its data.
      ja: ポート 445 はインターネットに公開しないでください。Retain にせずに PV を再作成すると、データが消えることがあります。
    sources:
      - https://github.com/kubernetes-csi/csi-driver-smb/issues/444
      - https://github.com/kubernetes-csi/csi-proxy/issues/206
      - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/pkg/smb/nodeserver.go
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = DeadlineExceeded desc
        = context deadline exceeded
    near_misses:
      - >-
        MountVolume.MountDevice failed for volume "data" : rpc error: code = DeadlineExceeded desc =
        context deadline exceeded
