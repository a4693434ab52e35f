title: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type>
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'need a /sbin/mount.'
  - 'bad option; for several filesystems'
  - 'wrong fs type, bad option, bad superblock on *:/'
  - 'unknown filesystem type ''nfs'
  - 'mount program didn''t pass remote address'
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
  - 'bad superblock on *:/*(e.g. nfs, cifs)'
  - 'filesystem type ''nfs'
  - 'mount.nfs'
  - 'mount program didn''t pass'
unless:
  - '-t cifs'
  - '-t glusterfs'
  - '-t ceph'
  - '-t lustre'
  - ':6789'
  - 'superblock on //'
  - 'superblock on /dev/'
summary:
  en: The NFS mount failed, likely because the node has no NFS client.
  ja: NFS のマウントに失敗しました。ノードに NFS クライアントがない可能性があります。
explanation:
  en: >-
    The kubelet mounts an NFS volume with the node's own mount.nfs helper, which minimal node images
    do not include. Installing the helper in the application's image has no effect. A kubelet that
    runs in a container or a strictly confined snap cannot use the node's helper even if it is
    installed.
  ja: kubelet はノードの mount.nfs を使って NFS ボリュームをマウントしますが、最小構成のノードイメージには含まれていません。アプリケーションのイメージにインストールしても効果はありません。コンテナや strict confinement の snap で動く kubelet は、ノードにインストール済みでもこれを使えません。
confirm:
  command: command -v mount.nfs
  en: >-
    As root on the pod's node, check whether the NFS client is installed. No output means that it is
    missing.
  ja: Pod のノードで root として実行します。何も出力されなければ、クライアントがありません。
fix:
  en: >-
    Install the NFS client on every node. On RHEL, the package is nfs-utils. The kubelet then
    retries the mount.
  ja: すべてのノードに NFS クライアントをインストールします。RHEL ではパッケージ名は nfs-utils です。その後、kubelet がマウントを再試行します。
  command: sudo apt-get install -y nfs-common
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/1799
  - https://github.com/kubernetes/kubernetes/issues/30310
  - https://github.com/kubernetes-retired/kubeadm-dind-cluster/issues/242
  - https://github.com/kubernetes/minikube/issues/8514
  - https://github.com/canonical/microk8s/issues/4660
  - https://github.com/canonical/microk8s/issues/4430
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount:
    /var/lib/kubelet/pods/1f0c/volumes/data: bad option; for several filesystems (e.g. nfs, cifs)
    you might need a /sbin/mount.<type> helper program.
  - >-
    mount: wrong fs type, bad option, bad superblock on fileserver:/documents, missing codepage or
    helper program, or other error (for several filesystems (e.g. nfs, cifs) you might need a
    /sbin/mount.<type> helper program)
  - >-
    mount -t nfs: bad option; you might need a /sbin/mount.<type> helper program.
near_misses:
  - >-
    Mounting arguments: -t cifs //files/share /mnt Output: mount: /mnt: bad option; for several
    filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.
