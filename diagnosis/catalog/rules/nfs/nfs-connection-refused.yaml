title: 'mount.nfs: Connection refused'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount.nfs: Connection refused'
  - 'mount.nfs4: Connection refused'
  - 'mount.nfs: mount(2): Connection refused'
  - 'mount.nfs4: mount(2): Connection refused'
  - 'mount.nfs: portmap query failed: RPC: Unable to receive'
  - 'mount.nfs4: portmap query failed: RPC: Unable to receive'
summary:
  en: The NFS mount was refused, likely because no NFS server is running at that address.
  ja: NFS のマウントで接続が拒否されました。そのアドレスで NFS サーバーが動いていない可能性があります。
explanation:
  en: >-
    Nothing accepts connections on the NFS port. The service is stopped, the Service of an
    in-cluster server has no ready pod, or a firewall rejects the connection. NFSv3 also fails this
    way without rpcbind.
  ja: NFS のポートで接続を受け付けるプロセスがありません。サービスの停止、クラスター内サーバーの Service に Ready な Pod がないこと、ファイアウォールによる拒否が原因です。NFSv3 では rpcbind がない場合も同様に失敗します。
confirm:
  command: nc -vz -w 5 NFS_SERVER 2049
  en: >-
    Check whether the NFS port is reachable from the pod's node, or from csi-nfs-controller's node
    if provisioning fails. Use the volume's server address (NFS_SERVER).
  ja: Pod のノード(プロビジョニングの失敗では csi-nfs-controller のノード)で、ボリュームのサーバーアドレスを指定して実行します。失敗すれば、NFS のポートに到達できていません。
fix:
  en: >-
    Start the NFS service on the server. If the server runs in the cluster, check that its pod is
    Ready instead.
  ja: サーバーで NFS サービスを起動します。サーバーがクラスター内で動いている場合は、代わりにその Pod が Ready であることを確認します。
  command: sudo systemctl enable --now nfs-server
lesson: volumes
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/1175
  - https://github.com/rook/rook/issues/2623
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Connection refused
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    Connection refused
near_misses:
  - >-
    dial tcp 10.0.0.5:443: connect: connection refused
