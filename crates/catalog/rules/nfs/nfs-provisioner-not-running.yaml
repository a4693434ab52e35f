operation: provision
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
  - 'external provisioner "nfs.csi.k8s.io"'
  - 'external provisioner ''nfs.csi.k8s.io'''
  - 'external provisioner "fuseim.pri/ifs"'
  - 'external provisioner ''fuseim.pri/ifs'''
  - 'external provisioner "*nfs*" or manually'
  - 'external provisioner ''*nfs*'' or manually'
unless:
  - 'csi.ceph.com'
  - 'democratic-csi'
  - 'openebs.io'
summary:
  en: >-
    The PVC is waiting, likely because the NFS provisioner is not installed, is not running or has a
    different name.
  ja: PVC が待機しています。NFS プロビジョナーが未インストールか、動いていないか、名前が一致していない可能性があります。
explanation:
  en: >-
    If this event repeats for more than a few seconds, no provisioner is handling the PVC. Often the
    provisioner pod cannot mount the NFS export. Other causes are a PROVISIONER_NAME that differs
    from the StorageClass's provisioner, missing RBAC rules, and an old image that logs "selfLink
    was empty".
  ja: このイベントが数秒を超えて繰り返される場合、PVC を処理しているプロビジョナーがありません。プロビジョナーの Pod が NFS のエクスポートをマウントできていないことがよくあります。PROVISIONER_NAME と StorageClass の provisioner の不一致、RBAC の不足、「selfLink was empty」を出力する古いイメージも原因になります。
confirm:
  command: kubectl get pods -A -o wide | grep -i nfs
  en: >-
    Look for the provisioner or csi-nfs-controller pod. If it is ContainerCreating, describe it to
    see the mount error. If it is Running, read its log.
  ja: プロビジョナーまたは csi-nfs-controller の Pod を探します。ContainerCreating であれば describe でマウントエラーを、Running であればログを確認します。
fix:
  en: >-
    Check the spelling of the StorageClass's provisioner field. Install that provisioner if it is
    missing (for example, csi-driver-nfs provides nfs.csi.k8s.io), or fix the error that its pod
    shows. If you use nfs-subdir-external-provisioner, run v4 or later with its RBAC rules, install
    an NFS client on the nodes, and set PROVISIONER_NAME to match the StorageClass.
  ja: StorageClass の provisioner フィールドの綴りを確認する。そのプロビジョナーがなければインストールし(たとえば nfs.csi.k8s.io は csi-driver-nfs が提供します)、あればその Pod のエラーを解消します。nfs-subdir-external-provisioner の場合は、v4 以降を RBAC とともに使い、ノードに NFS クライアントをインストールし、PROVISIONER_NAME を StorageClass に合わせます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/pull/16
  - https://github.com/kubernetes-retired/external-storage/issues/754
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/25
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/75
  - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/charts/README.md
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/507
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or manually
    created by system administrator
  - >-
    Waiting for a volume to be created either by the external provisioner
    'cluster.local/nfs-subdir-external-provisioner' or manually created by the system administrator.
  - >-
    Waiting for a volume to be created either by the external provisioner 'nfs.csi.k8s.io' or
    manually created by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually
    created by system administrator
  - >-
    waiting for a volume to be created, either by external provisioner "rook-ceph.nfs.csi.ceph.com"
    or manually created by system administrator
