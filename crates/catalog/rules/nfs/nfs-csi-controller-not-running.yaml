operation: provision
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
  - 'external provisioner "nfs.csi.k8s.io"'
  - 'external provisioner ''nfs.csi.k8s.io'''
overrides:
  - nfs-provisioner-not-running
summary:
  en: >-
    The PVC is Pending, likely because the NFS CSI driver is not installed or its controller is not
    running.
  ja: PVC が Pending のままです。NFS CSI ドライバーが未インストールか、そのコントローラーが動いていない可能性があります。
explanation:
  en: >-
    Kubernetes does not include the provisioner nfs.csi.k8s.io. It is part of csi-driver-nfs, whose
    csi-nfs-controller pod creates the volumes. This event repeats until that pod handles the PVC.
  ja: プロビジョナー nfs.csi.k8s.io は Kubernetes に含まれていません。csi-driver-nfs の一部で、その csi-nfs-controller Pod がボリュームを作成します。この Pod が PVC を処理するまで、このイベントは繰り返されます。
confirm:
  command: kubectl get pods -A -o wide | grep csi-nfs
  en: >-
    Check whether the csi-nfs-controller pod is Running with all its containers ready. No output
    means that the driver is probably not installed.
  ja: csi-nfs-controller の Pod が Running で、すべてのコンテナが Ready か確認します。何も出力されなければ、ドライバーはおそらく未インストールです。
fix:
  en: >-
    Install csi-driver-nfs if it is missing. Otherwise, fix the error shown in the events of the
    csi-nfs-controller pod or in the log of its csi-provisioner container.
  ja: csi-driver-nfs がなければインストールする。インストール済みであれば、csi-nfs-controller Pod のイベントか、その csi-provisioner コンテナのログにあるエラーを解消します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/charts/README.md
  - https://github.com/kubernetes-csi/csi-driver-nfs/issues/507
examples:
  - >-
    Waiting for a volume to be created either by the external provisioner 'nfs.csi.k8s.io' or
    manually created by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or manually
    created by system administrator
