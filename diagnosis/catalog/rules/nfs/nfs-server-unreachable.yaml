title: 'mount.nfs: Connection timed out'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount.nfs: Connection timed out'
  - 'mount.nfs4: Connection timed out'
  - 'mount.nfs: No route to host'
  - 'mount.nfs4: No route to host'
  - 'mount.nfs: Network is unreachable'
  - 'mount.nfs4: Network is unreachable'
  - 'mount.nfs: mount(2): Connection timed out'
  - 'mount.nfs4: mount(2): Connection timed out'
  - 'mount.nfs: portmap query failed*Connection timed out'
summary:
  en: >-
    The node cannot reach the NFS server, likely because a firewall blocks port 2049 or the address
    is wrong.
  ja: ノードから NFS サーバーに到達できません。ファイアウォールがポート 2049 を遮断しているか、アドレスが誤っている可能性があります。
explanation:
  en: >-
    NFS traffic comes from the node, so firewalls and security groups must allow the node's address.
    The server may also be down. For a server inside the cluster, such as Longhorn's, the volume may
    point to an old pod or Service IP, or a checksum offload bug in Flannel before 0.20.2 may drop
    the packets.
  ja: NFS の通信はノードから行われるため、ファイアウォールやセキュリティグループでノードのアドレスを許可する必要があります。サーバーが停止していることもあります。Longhorn などクラスター内のサーバーでは、ボリュームが古い Pod や Service の IP を指している場合や、0.20.2 より前の Flannel のチェックサムオフロードの不具合でパケットが破棄される場合があります。
confirm:
  command: nc -vz -w 5 NFS_SERVER 2049
  en: >-
    Check whether the NFS port is reachable from the pod's node, or from csi-nfs-controller's node
    if provisioning fails. Use the volume's server address (NFS_SERVER).
  ja: Pod のノード(プロビジョニングの失敗では csi-nfs-controller のノード)で、ボリュームのサーバーアドレスを指定して実行します。失敗すれば、NFS のポートに到達できていません。
fix:
  en: >-
    Check the server's address, then allow TCP 2049 from the nodes' subnet in its firewall or
    security group. NFSv3 also needs port 111 and the mountd port. With ufw, run this on the server.
  ja: サーバーのアドレスを確認し、ファイアウォールやセキュリティグループで、ノードのサブネットからの TCP 2049 を許可します。NFSv3 ではポート 111 と mountd のポートも必要です。ufw の場合は、サーバーで次を実行します。
  command: sudo ufw allow from NODE_SUBNET to any port 2049 proto tcp
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/102
  - https://github.com/nacos-group/nacos-k8s/issues/69
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-failed-rwx-mount-due-to-connection-timeout.md
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Connection timed
    out
  - >-
    mount.nfs4: No route to host
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    Connection timed out
near_misses:
  - >-
    ssh: connect to host 10.0.0.5 port 22: Connection timed out
