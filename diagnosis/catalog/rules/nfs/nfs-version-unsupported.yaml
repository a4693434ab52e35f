title: 'mount.nfs: Protocol not supported'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount.nfs: Protocol not supported'
  - 'mount.nfs4: Protocol not supported'
  - 'requested NFS version or transport protocol is not supported'
  - 'nfsv4 mount failed but nfsv3 mount succeeded, may be due to server only supporting nfsv3'
summary:
  en: >-
    The NFS mount failed, likely because the server or the node does not support the requested NFS
    version.
  ja: NFS のマウントに失敗しました。要求した NFS バージョンにサーバーまたはノードが対応していない可能性があります。
explanation:
  en: >-
    Many examples set nfsvers=4.1, which some NAS devices disable by default, while other servers
    offer only NFSv4. The node's kernel may also lack that version, or the server's NFS service may
    be stopped.
  ja: 多くの設定例は nfsvers=4.1 を指定しますが、既定で無効な NAS もあれば、NFSv4 専用のサーバーもあります。ノードのカーネルがそのバージョンに対応していない場合や、サーバーの NFS サービスが停止している場合もあります。
confirm:
  command: cat /proc/fs/nfsd/versions
  en: >-
    On the NFS server or in the NAS's settings, check which NFS versions are enabled (marked with
    +). Compare them with the mount options in the error.
  ja: NFS サーバーで実行するか、NAS の NFS 設定を開きます。+ の付いたバージョンが有効です。エラーのマウントオプションと比べます。
fix:
  en: >-
    In the mountOptions of the PV and the StorageClass, replace the NFS version with one that the
    server enables, such as 3, 4.0 or 4.1.
  ja: PV と StorageClass の mountOptions で、NFS のバージョンをサーバーで有効なもの(3、4.0、4.1 など)に置き換えます。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - nfsvers=VERSION
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/251
  - https://github.com/helm/charts/issues/22250
  - https://github.com/flatcar/Flatcar/issues/1226
  - https://github.com/kubernetes-csi/csi-driver-nfs/pull/253
  - https://github.com/longhorn/longhorn/issues/1488
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Protocol not
    supported
  - >-
    mount.nfs: requested NFS version or transport protocol is not supported
  - >-
    failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc = failed
    to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32 Mounting
    command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output: mount.nfs:
    Protocol not supported
near_misses:
  - >-
    socket: Protocol not supported
