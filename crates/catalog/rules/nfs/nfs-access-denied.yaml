operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'access denied by server while mounting'
  - 'mount.nfs: access denied by server'
  - 'mount.nfs4: access denied by server'
  - 'mount.nfs: mounting * reason given by server: Permission denied'
  - 'mount.nfs4: mounting * reason given by server: Permission denied'
  - 'mount.nfs: Operation not permitted'
  - 'mount.nfs4: Operation not permitted'
summary:
  en: >-
    The NFS server refused the mount, likely because the export does not allow the node's IP
    address.
  ja: NFS サーバーがマウントを拒否しました。エクスポートがノードの IP アドレスを許可していない可能性があります。
explanation:
  en: >-
    The server checks the address of the node, not of the pod. It also refuses paths that are not
    exported, and source ports above 1023, which NAT (minikube, Docker Desktop) can cause. If the
    message says "Operation not permitted", mount may instead be running in an unprivileged
    container.
  ja: サーバーが確認するのは Pod ではなくノードのアドレスです。エクスポートされていないパスや、NAT(minikube、Docker Desktop)で 1024 以上に変わった送信元ポートも拒否されます。「Operation not permitted」は、非特権コンテナで mount を実行した場合にも発生します。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server or in the NAS's share settings, check that the path is exported and that its
    allowed clients include every node.
  ja: NFS サーバーで実行するか、NAS の共有設定を開きます。パスが表示され、許可するクライアントにすべてのノードが含まれているか確認します。
fix:
  en: >-
    Export the path to the node subnet in /etc/exports and run exportfs -ra, or correct the volume's
    path. If the nodes are behind NAT, add the export option insecure, which accepts unprivileged
    source ports. Without that option, remove noresvport from the mount options. If a container runs
    mount itself, use an nfs volume instead, or make the container privileged.
  ja: >-
    /etc/exports でノードのサブネットにパスをエクスポートして exportfs -ra を実行するか、ボリュームのパスを修正する。ノードが NAT の内側にある場合は、非特権の送信元ポートを許可するエクスポートオプション insecure を追加します。このオプションがない場合は、マウントオプションの noresvport を外します。コンテナが自分で mount を実行している場合は、代わりに nfs ボリュームを使うか、コンテナに特権を与えます。
risk:
  en: >-
    Exporting a path gives every allowed host access to its files. If the export also accepts
    unprivileged source ports, any process on those hosts can access the files as any user. Limit
    the export to the node subnet.
  ja: パスをエクスポートすると、許可したすべてのホストがファイルにアクセスできます。非特権の送信元ポートも許可すると、そのホストのどのプロセスも任意のユーザーとしてアクセスできます。エクスポートはノードのサブネットに限定してください。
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
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Operation not
    permitted
near_misses:
  - >-
    mount error(13): Permission denied
