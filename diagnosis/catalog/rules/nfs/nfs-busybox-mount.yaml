title: 'mount: mounting … on … failed: Not supported'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount: mounting *:/* failed: Not supported'
  - 'mount: mounting *:/* failed: Connection refused'
  - 'mount: mounting *:/* failed: Invalid argument'
context:
  - '-t nfs'
  - 'kubernetes.io~nfs'
  - 'kubernetes.io/nfs'
  - ' nfs []'
  - 'nfs.csi.k8s.io'
  - 'nfs-client'
  - 'nfs-subdir'
  - 'nfs-provisioner'
  - 'nfs-server'
  - 'nfs-csi'
  - 'Type: NFS'
  - 'fuseim.pri'
unless:
  - 'mount.nfs'
summary:
  en: >-
    The NFS mount failed, likely because the node has no NFS client and fell back to the BusyBox
    mount command.
  ja: NFS のマウントに失敗しました。ノードに NFS クライアントがなく、BusyBox の mount が使われた可能性があります。
explanation:
  en: >-
    This message comes from BusyBox, which k3s, k3d and Alpine nodes use. Without mount.nfs, BusyBox
    does not negotiate the NFS version, so it cannot mount from servers that offer only NFSv4. The
    mount also fails if the NFS server is stopped.
  ja: このメッセージは、k3s、k3d、Alpine のノードが使う BusyBox のものです。mount.nfs がないと NFS のバージョンをネゴシエートしないため、NFSv4 専用のサーバーでは失敗します。NFS サーバーが停止している場合もマウントは失敗します。
confirm:
  command: command -v mount.nfs
  en: >-
    As root on the pod's node, check whether the NFS client is installed. No output means that it is
    missing.
  ja: Pod のノードで root として実行します。何も出力されなければ、クライアントがありません。
fix:
  en: >-
    Install nfs-common or nfs-utils on every node. Where that is not possible, as on k3d, add the
    NFS version to the PV.
  ja: すべてのノードに nfs-common または nfs-utils をインストールします。k3d などでそれができない場合は、PV に NFS のバージョンを追加します。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - vers=4.1
lesson: volumes
sources:
  - https://github.com/openebs-archive/dynamic-nfs-provisioner/issues/140
  - https://github.com/openebs-archive/dynamic-nfs-provisioner/pull/142
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 255 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount: mounting
    10.0.0.5:/export on /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data failed: Not
    supported
near_misses:
  - >-
    mount: mounting /dev/sdb on /data failed: Invalid argument
