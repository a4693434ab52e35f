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
  en: >-
    Check that the exported directory still exists on the server, then recreate the provisioner's
    pod. If the pod stays Terminating, run umount on its stale mount point on the node.
  ja: エクスポートされたディレクトリがサーバーに残っていることを確認し、プロビジョナーの Pod を再作成する。Pod が Terminating のままであれば、ノードで無効なマウントポイントに umount を実行します。
risk:
  en: >-
    The fix below involves recreating the provisioner's pod, which pauses provisioning. Do not
    delete its PVC, its PV or its directory under /var/lib/kubelet, because that can delete the
    files on the server.
  ja: プロビジョナーの Pod を再作成する間、プロビジョニングは止まります。サーバー上のファイルが消えることがあるため、その PVC、PV、/var/lib/kubelet 配下のディレクトリは削除しないでください。
lesson: volumes
sources:
  - https://github.com/ehough/docker-nfs-server/issues/25
  - https://github.com/olli-ai/glusterfs-subdir-external-provisioner/issues/3
examples:
  - >-
    failed to provision volume with StorageClass "nfs": unable to create directory to provision new
    pv: mkdir /persistentvolumes: file exists
near_misses:
  - >-
    mkdir /persistentvolumes/default-data: permission denied
