title: special device …/globalmount/… does not exist
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'special device */globalmount does not exist'
  - 'special device */globalmount/* does not exist'
  - 'stagingPath */globalmount is not mounted'
  - 'does not appear staged to'
unless:
  - 'globalmount: special device /dev/'
  - 'special device /dev/'
summary:
  en: >-
    The mount failed, likely because the kubelet considers the volume staged on the node although
    its staging mount is gone.
  ja: マウントに失敗しました。ステージング用マウントがないのに、kubelet がボリュームをステージング済みとみなしている可能性があります。
explanation:
  en: >-
    The driver mounts a volume once per node (globalmount) and bind-mounts it into each pod. The
    kubelet does not repeat the first step if that mount is lost. Two PVs with the same
    volumeHandle, or a driver set to the wrong kubelet directory, cause the same error.
  ja: ドライバーはボリュームをノードごとに 1 回マウントし (globalmount)、各 Pod にバインドマウントします。このマウントが失われても、kubelet は最初の手順をやり直しません。2 つの PV の volumeHandle が同じ場合や、ドライバーの kubelet ディレクトリの設定が誤っている場合も同じエラーになります。
confirm:
  command: findmnt -l | grep globalmount
  en: >-
    On the pod's node, check whether the globalmount path from the message is listed. If it is not,
    the staging mount is gone.
  ja: Pod のノードで実行します。メッセージにあるパスが表示されないことを確認します。
fix:
  en: Scale the workload to zero so that the volume is staged again.
  ja: ボリュームがステージングし直されるよう、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: >-
      When its pods are gone, scale back to the previous number of replicas. If the error persists,
      restart the kubelet.
    ja: Pod がなくなったら、元のレプリカ数に戻します。エラーが続く場合は、kubelet を再起動します。
    action: start-workload
risk:
  en: >-
    Scaling to zero stops every replica. Do not create the missing path, because pods would write to
    the node's disk.
  ja: 0 にスケールすると、すべてのレプリカが停止します。Pod がノードのディスクに書き込んでしまうため、存在しないパスを作成しないでください。
lesson: volumes
sources:
  - https://github.com/rook/rook/issues/9436
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/762
  - https://github.com/minio/directpv/issues/788
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/341
examples:
  - >-
    mount: /var/lib/kubelet/pods/41e8/volumes/kubernetes.io~csi/pvc-2c5a/mount: special device
    /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-2c5a/globalmount/0001-0009-rook-ceph-0000000000000002-a594
    does not exist.
  - >-
    MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Internal desc = stagingPath
    /var/lib/kubelet/plugins/kubernetes.io/csi/directpv-min-io/cdf8/globalmount is not mounted
  - >-
    rpc error: code = FailedPrecondition desc = Volume ID: "7392" does not appear staged to
    "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount"
near_misses:
  - >-
    mount: special device /dev/sdc does not exist.
