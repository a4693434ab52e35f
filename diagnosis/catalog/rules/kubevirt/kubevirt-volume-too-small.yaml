title: Virtual image size is larger than the reported available storage
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'is larger than the reported available storage'
  - 'DataVolume too small to contain image'
  - 'not enough space, demanded size*is bigger than available space'
summary:
  en: The VM's disk image does not fit in the space that is available on its volume.
  ja: VM のディスクイメージが、ボリュームの空き容量に収まりません。
explanation:
  en: >-
    The Containerized Data Importer (CDI) needs room for the image's virtual size, which can be far
    larger than the downloaded file, plus filesystem overhead. On an empty PVC, KubeVirt creates a
    disk.img of the PVC's size, which fails if the share or node disk behind it has less free space.
  ja: CDI には、イメージの仮想サイズとファイルシステムのオーバーヘッドを合わせた容量が必要です。仮想サイズは、ダウンロードしたファイルよりはるかに大きいことがあります。空の PVC では KubeVirt が PVC と同じサイズの disk.img を作成するため、背後の共有やノードのディスクの空きが足りないと失敗します。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Compare the PVC's capacity with the sizes in the error.
  ja: PVC の容量を、エラーに示されたサイズと比べます。
fix:
  en: >-
    Import into a new DataVolume that requests more than the virtual size. Use spec.storage rather
    than spec.pvc, so that CDI adds the overhead. If the available space is far below the capacity
    of the PVC, free or enlarge the storage behind it.
  ja: 仮想サイズより大きい容量を要求する新しい DataVolume にインポートします。CDI がオーバーヘッドを加算するように、spec.pvc ではなく spec.storage を使います。空き容量が PVC の容量を大きく下回る場合は、背後のストレージの空きを増やすか拡張します。
risk:
  en: >-
    A larger volume costs more. Deleting a DataVolume also deletes its PVC, so delete a DataVolume
    only if its import never completed.
  ja: ボリュームを大きくすると費用が増えます。DataVolume を削除すると PVC も削除されるため、インポートが完了していないものだけを削除してください。
sources:
  - https://github.com/kubevirt/containerized-data-importer/issues/3159
  - https://github.com/kubevirt/containerized-data-importer/blob/c07cdb6fbd18976c44f65f1e4c0deae03e33e718/pkg/image/qemu.go
  - https://github.com/kubevirt/containerized-data-importer/blob/c07cdb6fbd18976c44f65f1e4c0deae03e33e718/doc/datavolumes.md
  - https://github.com/kubevirt/kubevirt/issues/14239
  - https://github.com/kubevirt/user-guide/blob/bf1f3564e2a41eb059df5ab126724bb78cf15200/docs/storage/disks_and_volumes.md
examples:
  - >-
    Virtual image size is larger than the reported available storage
  - >-
    DataVolume too small to contain image
  - >-
    preparing host-disks failed: unable to create /var/run/kubevirt-private/vmi-disks/data/disk.img,
    not enough space, demanded size 1099511627776 B is bigger than available space 619536318464 B
near_misses:
  - >-
    Available space less than requested size, resizing image to available space 68089708544.
