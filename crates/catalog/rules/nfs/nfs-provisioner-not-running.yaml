operation: provision
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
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
    The PVC is Pending, likely because the NFS provisioner is not installed, is not running or has a
    different name.
  ja: PVC が待機しています。NFS プロビジョナーが未インストールか、動いていないか、名前が一致していない可能性があります。
explanation:
  en: >-
    This event repeats until a provisioner with the name in the StorageClass handles the PVC. An NFS
    provisioner often fails to start because its own pod cannot mount the export. A running
    provisioner does not handle the PVC if it has a different name (PROVISIONER_NAME), lacks RBAC
    permissions, or is too old for the cluster.
  ja: StorageClass にある名前のプロビジョナーが PVC を処理するまで、このイベントは繰り返されます。NFS プロビジョナーは、自身の Pod がエクスポートをマウントできずに起動しないことがよくあります。動いていても、名前(PROVISIONER_NAME)が異なる場合、RBAC の権限が足りない場合、クラスターに対して古すぎる場合は、PVC を処理しません。
confirm:
  command: kubectl get pods -A -o wide | grep -i nfs
  en: >-
    Check whether the provisioner's pod exists and is Running.
  ja: プロビジョナーの Pod が存在し、Running になっているか確認します。
fix:
  en: >-
    If the provisioner has no pod, install it. If its pod is stuck in ContainerCreating, fix the
    mount error in the pod's events, such as a missing NFS client on the node. If the pod is
    Running, check that the provisioner's name exactly matches the StorageClass's provisioner field,
    then read the pod's log for errors.
  ja: プロビジョナーの Pod がなければインストールする。Pod が ContainerCreating のままであれば、ノードに NFS クライアントがないなど、Pod のイベントにあるマウントエラーを解消します。Running であれば、プロビジョナーの名前が StorageClass の provisioner フィールドと完全に一致することを確認し、Pod のログでエラーを探します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/pull/16
  - https://github.com/kubernetes-retired/external-storage/issues/754
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/25
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/75
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or manually
    created by system administrator
  - >-
    Waiting for a volume to be created either by the external provisioner
    'cluster.local/nfs-subdir-external-provisioner' or manually created by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually
    created by system administrator
  - >-
    waiting for a volume to be created, either by external provisioner "rook-ceph.nfs.csi.ceph.com"
    or manually created by system administrator
