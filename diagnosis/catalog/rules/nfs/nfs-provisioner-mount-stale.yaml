title: 'mkdir /persistentvolumes: file exists'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'mkdir /persistentvolumes: file exists'
  - '/persistentvolumes*stale NFS file handle'
  - '/persistentvolumes*stale file handle'
unless:
  - '/overlay2/'
  - 'overlayfs'
  - 'cifs'
  - 'smb.csi'
  - 'cephfs'
  - 'glusterfs'
overrides:
  - nfs-stale-file-handle
summary:
  en: >-
    The provisioner's own NFS mount is stale, likely because the server restarted or the exported
    directory was replaced.
  ja: プロビジョナー自身の NFS マウントが無効になっています。サーバーが再起動したか、エクスポートされたディレクトリが置き換えられた可能性があります。
explanation:
  en: >-
    The provisioner's pod mounts the export at /persistentvolumes and creates a directory there for
    each volume. The mount goes stale if the exported directory is deleted or replaced, or if the
    server restarts with a different filesystem ID.
  ja: プロビジョナーの Pod はエクスポートを /persistentvolumes にマウントし、そこにボリュームごとのディレクトリを作成します。エクスポートされたディレクトリが削除または置換された場合や、サーバーの再起動でファイルシステム ID が変わった場合、このマウントは無効になります。
confirm:
  command: kubectl get pods -A -o wide | grep -i provisioner
  en: >-
    Find the provisioner's pod, and check whether it is older than the last restart or change of the
    NFS server.
  ja: プロビジョナーの Pod を探し、NFS サーバーの最後の再起動や変更より前から動いているか確認します。
fix:
  en: Check that the server still exports the directory, then restart the provisioner's Deployment.
  ja: サーバーがそのディレクトリを引き続きエクスポートしていることを確認してから、プロビジョナーの Deployment を再起動します。
  command: kubectl rollout restart deployment/PROVISIONER -n DRIVER_NAMESPACE
then:
  - en: If the pod stays Terminating, unmount its stale mount point on the node.
    ja: Pod が Terminating のままの場合は、ノードで無効になったマウントポイントをアンマウントします。
    command: sudo umount MOUNT_PATH
risk:
  en: >-
    Do not delete the provisioner's PVC, PV or directory under /var/lib/kubelet: that can erase the
    server's files.
  ja: サーバー上のファイルが消えるおそれがあるため、プロビジョナーの PVC、PV、/var/lib/kubelet にあるディレクトリは削除しないでください。
lesson: volumes
sources:
  - https://github.com/ehough/docker-nfs-server/issues/25
  - https://github.com/olli-ai/glusterfs-subdir-external-provisioner/issues/3
  - https://github.com/util-linux/util-linux/blob/0284eb3a8a6505dd9745b042089046ad368bfe74/sys-utils/umount.8.adoc
examples:
  - >-
    failed to provision volume with StorageClass "nfs": unable to create directory to provision new
    pv: mkdir /persistentvolumes: file exists
near_misses:
  - >-
    mkdir /persistentvolumes/default-data: permission denied
