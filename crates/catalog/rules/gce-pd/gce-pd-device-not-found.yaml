operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to find and re-link disk'
  - 'error verifying GCE PD (*) is attached'
  - 'udevadm --trigger requested to fix disk'
summary:
  en: >-
    The Compute Engine disk's device is missing on the node, likely because the attachment is stale
    or the node did not detect the disk.
  ja: Compute Engine のディスクのデバイスがノードにありません。アタッチの記録が古いか、ノードがディスクを検出していない可能性があります。
explanation:
  en: >-
    The VolumeAttachment reports that the disk is attached, but /dev/disk/by-id has no matching
    device. The disk may have been detached when the VM was preempted or recreated. An earlier force
    detach can also leave the kernel unable to detect disks. Driver bugs have the same effect.
  ja: VolumeAttachment はアタッチ済みですが、/dev/disk/by-id に対応するデバイスがありません。VM のプリエンプトや再作成でデタッチされたことが考えられます。過去の強制デタッチにより、カーネルがディスクを検出できなくなることもあります。ドライバーの不具合でも起こります。
confirm:
  command: gcloud compute disks describe DISK_NAME --zone DISK_ZONE
  en: >-
    Check whether the disk's users field lists the node's VM. Replace DISK_NAME with the disk name
    in the message, and DISK_ZONE with the disk's zone.
  ja: メッセージのディスク名とそのゾーンを指定し、users にノードの VM があるか確認します。
fix:
  en: >-
    If retries keep failing, cordon the node and restart the pod so that the disk is attached
    elsewhere. Then drain the node, and either replace it or reboot and uncordon it. Also upgrade
    GKE or the driver.
  ja: 再試行が失敗し続ける場合は、ノードを cordon して Pod を再起動し、別のノードにアタッチさせる。その後、ノードを drain し、交換するか、再起動して uncordon します。GKE かドライバーもアップグレードします。
risk:
  en: >-
    Draining the node restarts its other pods and deletes their emptyDir data.
  ja: drain するとノードの他の Pod も再起動し、emptyDir のデータは失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/608
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1123
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1289
examples:
  - >-
    Error when getting device path: error verifying GCE PD ("pvc-1f0c") is attached: failed to find
    and re-link disk pvc-1f0c with udevadm after retrying for 3s
near_misses:
  - >-
    Successfully found attached GCE PD "data" at device path /dev/disk/by-id/google-data.
