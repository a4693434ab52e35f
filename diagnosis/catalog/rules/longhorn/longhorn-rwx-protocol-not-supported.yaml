title: 'mount.nfs: Protocol not supported'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount.nfs: Protocol not supported'
context:
  - 'driver.longhorn.io'
  - '/usr/local/sbin/nsmounter'
summary:
  en: >-
    The Longhorn RWX mount failed, likely because the node's kernel has a known NFS bug or lacks NFS
    4.1.
  ja: Longhorn の RWX ボリュームのマウントに失敗しました。ノードのカーネルに NFS の既知の不具合があるか、NFS 4.1 に対応していない可能性があります。
explanation:
  en: >-
    Longhorn mounts RWX volumes with NFS 4.1. A regression in Linux 6.5.6, also shipped in Ubuntu's
    5.15.0-94 and 6.5.0-21 kernels, breaks these mounts.
  ja: Longhorn は RWX ボリュームを NFS 4.1 でマウントします。Linux 6.5.6 のリグレッションによりこのマウントが失敗し、Ubuntu のカーネル 5.15.0-94 と 6.5.0-21 も影響を受けます。
confirm:
  command: kubectl get nodes -o wide
  en: Compare the KERNEL-VERSION of the pod's node with the affected versions.
  ja: Pod のノードの KERNEL-VERSION を、影響を受けるバージョンと比べます。
fix:
  en: >-
    Upgrade the node to a fixed kernel that has CONFIG_NFS_V4_1 enabled, and reboot it. Until then,
    boot the previous kernel.
  ja: 修正済みで CONFIG_NFS_V4_1 が有効なカーネルにノードを更新し、再起動します。それまでは、以前のカーネルで起動します。
risk:
  en: >-
    Rebooting a node interrupts its pods and replicas. Drain, reboot and uncordon one node at a
    time.
  ja: ノードを再起動すると、その Pod とレプリカが中断されます。1 台ずつドレイン、再起動、uncordon してください。
lesson: volumes
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-rwx-volume-fails-to-attached-caused-by-protocol-not-supported.md
examples:
  - >-
    Mounting command: /usr/local/sbin/nsmounter Mounting arguments: mount -t nfs -o
    vers=4.1,noresvport,intr,hard 10.43.207.185:/pvc-1353
    /var/lib/kubelet/plugins/kubernetes.io/csi/driver.longhorn.io/185c/globalmount Output:
    mount.nfs: Protocol not supported
near_misses:
  - >-
    Mounting arguments: -t nfs 10.0.0.5:/export /mnt Output: mount.nfs: Protocol not supported
