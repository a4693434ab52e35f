title: 'mount.nfs: access denied by server while mounting'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'access denied by server while mounting'
  - 'mount.nfs: access denied by server'
  - 'mount.nfs4: access denied by server'
  - 'mount.nfs: mounting * reason given by server: Permission denied'
  - 'mount.nfs4: mounting * reason given by server: Permission denied'
summary:
  en: >-
    The NFS server refused the mount, likely because the export does not allow the node's IP
    address.
  ja: NFS サーバーがマウントを拒否しました。エクスポートがノードの IP アドレスを許可していない可能性があります。
explanation:
  en: >-
    The server checks the address of the node, not of the pod. It also refuses paths that are not
    exported and, by default, connections from unprivileged source ports (above 1023). A node uses
    such ports if it is behind NAT or mounts with the noresvport option. The export option insecure
    allows these ports.
  ja: サーバーが確認するのは Pod ではなくノードのアドレスです。エクスポートされていないパスも拒否され、デフォルトでは非特権の送信元ポート(1024 以上)からの接続も拒否されます。ノードが NAT の内側にある場合や、noresvport オプションでマウントする場合は、このようなポートが使われます。エクスポートオプション insecure を指定すると、これらのポートが許可されます。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server, check that the path is exported and that its allowed clients include every
    node. On a NAS, check the share settings instead.
  ja: NFS サーバーで実行するか、NAS の共有設定を開きます。パスが表示され、許可するクライアントにすべてのノードが含まれているか確認します。
fix:
  en: >-
    On the NFS server, export the directory that the path in the error refers to, for the nodes'
    subnet. On a NAS, add the subnet in the share's settings.
  ja: NFS サーバーで、エラーにあるパスが指すディレクトリをノードのサブネットにエクスポートします。NAS では、共有の設定にサブネットを追加します。
  command: echo 'EXPORTED_DIRECTORY NODE_SUBNET(rw,sync,no_subtree_check)' | sudo tee -a /etc/exports
then:
  - en: Reload the exports.
    ja: エクスポートを再読み込みします。
    command: sudo exportfs -ra
risk:
  en: Allow only the node subnet, because every allowed host can access the files.
  ja: 許可したすべてのホストがファイルにアクセスできるため、ノードのサブネットだけを許可してください。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/108963
  - https://github.com/kubernetes/kubernetes/issues/15833
  - https://github.com/kubernetes/examples/issues/220
  - https://github.com/geerlingguy/kubernetes-101/issues/15
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/233
  - https://github.com/siderolabs/talos/issues/11247
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: access denied by
    server while mounting 10.0.0.5:/export
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    access denied by server while mounting 10.0.0.5:/export
near_misses:
  - >-
    mount error(13): Permission denied
