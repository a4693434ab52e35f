title: 'mount.nfs: Operation not permitted'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount.nfs: Operation not permitted'
  - 'mount.nfs4: Operation not permitted'
summary:
  en: >-
    The NFS mount was not permitted, likely because the export rejects the node's source port or IP
    address.
  ja: NFS のマウントが許可されませんでした。エクスポートがノードの送信元ポートか IP アドレスを拒否している可能性があります。
explanation:
  en: >-
    By default, an export accepts only privileged source ports (below 1024). A node uses a higher
    port if it is behind NAT or mounts with the noresvport option. The error also appears when an
    unprivileged container runs mount itself.
  ja: エクスポートは、デフォルトでは特権の送信元ポート(1024 未満)だけを受け付けます。ノードが NAT の内側にある場合や、noresvport オプションでマウントする場合は、それより大きいポートが使われます。非特権コンテナが自分で mount を実行した場合にも発生します。
confirm:
  command: exportfs -v
  en: >-
    On the NFS server, check that the export allows every node. The option secure means that it
    accepts only privileged source ports.
  ja: NFS サーバーで、エクスポートがすべてのノードを許可しているか確認します。secure オプションがあれば、特権の送信元ポートだけを受け付けます。
fix:
  en: >-
    On the NFS server, add insecure to the export's options in /etc/exports, and check that the
    export lists the nodes' subnet. Then reload the exports.
  ja: NFS サーバーの /etc/exports で、エクスポートのオプションに insecure を追加し、ノードのサブネットが含まれていることを確認します。その後、エクスポートを再読み込みします。
  command: sudo exportfs -ra
risk:
  en: With insecure, any process on an allowed host can access the files as any user.
  ja: insecure を指定すると、許可したホストのどのプロセスも、任意のユーザーとしてファイルにアクセスできます。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/108963
  - https://github.com/kubernetes/kubernetes/issues/15833
  - https://github.com/kubernetes/examples/issues/220
  - https://github.com/geerlingguy/kubernetes-101/issues/15
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/233
  - https://github.com/siderolabs/talos/issues/11247
  - https://github.com/canonical/lxd/issues/1826
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Operation not
    permitted
near_misses:
  - >-
    chown: changing ownership of '/data': Operation not permitted
