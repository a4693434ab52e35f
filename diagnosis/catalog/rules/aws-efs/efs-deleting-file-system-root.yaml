title: Could not delete access point root directory "/"
operation: delete
persistence: permanent
confidence: certain
patterns:
  - 'Could not delete access point root directory "/"'
summary:
  en: >-
    The EFS driver is deleting everything on the file system, because the deleted volume's access
    point has / as its root directory.
  ja: 削除されたボリュームのアクセスポイントのルートディレクトリが / のため、EFS ドライバーがファイルシステム上のすべてを削除しています。
explanation:
  en: >-
    With deleteAccessPointRootDir, the driver removes the access point's directory and its contents.
    For /, that includes the data of every other volume. Only the last step, removing the mount
    point, fails, and each retry deletes any new files. basePath and subPathPattern give each volume
    its own directory.
  ja: deleteAccessPointRootDir を有効にすると、ドライバーはアクセスポイントのディレクトリを中身ごと削除します。/ の場合は、ほかのすべてのボリュームのデータも含まれます。失敗するのは最後のマウントポイントの削除だけで、再試行のたびに新しいファイルも削除されます。basePath と subPathPattern で、ボリュームごとに専用のディレクトリを割り当てられます。
confirm:
  command: kubectl get pv
  en: Find the Released EFS PVs whose reclaim policy is Delete.
  ja: 回収ポリシーが Delete で Released になっている EFS の PV を探します。
fix:
  en: Stop the retries now. Set every EFS PV to Retain, starting with the Released ones.
  ja: すぐに再試行を止めます。Released のものから順に、EFS のすべての PV を Retain にします。
  action: retain-pv
then:
  - en: Stop the driver from deleting directories.
    ja: ドライバーがディレクトリを削除しないようにします。
    yaml: |
      # values.yaml
      controller:
        deleteAccessPointRootDir: false
  - en: Once the controller has restarted, restore missing data from a backup.
    ja: コントローラーが再起動したら、失われたデータをバックアップから復元します。
risk:
  en: >-
    Data on this file system has probably been lost already. Anything that you restore while the
    driver is still retrying the deletion is deleted again.
  ja: このファイルシステムのデータは、すでに失われているおそれがあります。再試行が止まる前に復元したデータは、再び削除されます。
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1695
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
examples:
  - >-
    GRPC error: rpc error: code = Internal desc = Could not delete access point root directory "/":
    unlinkat /var/lib/csi/pv/fsap-0482: device or resource busy
near_misses:
  - >-
    Could not delete access point root directory "/base/pvc-1": read-only file system
