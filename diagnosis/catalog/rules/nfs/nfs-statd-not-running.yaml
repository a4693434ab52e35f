title: 'mount.nfs: rpc.statd is not running but is required for remote locking'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'rpc.statd is not running but is required'
  - 'Either use ''-o nolock'' to keep locks local'
overrides:
  - nfs-bad-mount-option
  - nfs-access-denied
  - nfs-version-unsupported
  - nfs-operation-not-permitted
summary:
  en: >-
    The NFSv3 mount failed because rpc.statd, which file locking needs, is not running on the
    client.
  ja: ファイルロックに必要な rpc.statd がクライアントで動いていないため、NFSv3 のマウントに失敗しました。
explanation:
  en: >-
    NFSv3 locks files through a separate daemon, which minimal nodes and driver containers do not
    start. NFSv4 does not need it, but the client falls back to NFSv3 if an NFSv4 mount fails.
  ja: NFSv3 は別のデーモンでファイルをロックしますが、最小構成のノードやドライバーのコンテナでは起動されません。NFSv4 には不要ですが、NFSv4 でのマウントに失敗するとクライアントは NFSv3 にフォールバックします。
confirm:
  command: systemctl status rpc-statd
  en: >-
    On the node where the mount failed, check whether the rpc-statd unit is inactive or missing. For
    a provisioning error, this is the node that runs the NFS CSI controller.
  ja: Pod のノード(プロビジョニングの失敗では csi-nfs-controller のノード)で実行します。ユニットが inactive か、存在しないことを確認します。
fix:
  en: Use NFSv4, which does not need rpc.statd. Set the version in the PV and the StorageClass.
  ja: rpc.statd が不要な NFSv4 を使います。PV と StorageClass でバージョンを指定します。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - nfsvers=4.1
then:
  - en: >-
      If the server offers only NFSv3, start the daemons on every node instead. Avoid nolock, which
      lets nodes corrupt shared files.
    ja: サーバーが NFSv3 にしか対応していない場合は、代わりにすべてのノードでデーモンを起動します。nolock は、複数のノードが共有ファイルを壊すおそれがあるため避けてください。
    alternative: true
    command: sudo systemctl enable --now rpcbind rpc-statd
lesson: volumes
sources:
  - https://github.com/poseidon/typhoon/pull/26
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/178
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/233
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: rpc.statd is not
    running but is required for remote locking. mount.nfs: Either use '-o nolock' to keep locks
    local, or start statd. mount.nfs: an incorrect mount option was specified
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    rpc.statd is not running but is required for remote locking. mount.nfs: Either use '-o nolock'
    to keep locks local, or start statd. mount.nfs: an incorrect mount option was specified
near_misses:
  - >-
    rpc.statd[7604]: Version 1.2.8 starting
