title: Is the MGS specification correct? Is the filesystem name correct?
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Is the MGS specification correct?'
  - 'Is the filesystem name correct?'
context:
  - 'fsx.csi.aws.com'
  - '.fsx.'
  - '"fsx-'
  - '/fsx'
summary:
  en: The FSx for Lustre mount failed, likely because the PV's mountname is missing or wrong.
  ja: FSx for Lustre のマウントに失敗しました。PV の mountname が未設定か誤っている可能性があります。
explanation:
  en: >-
    Persistent and Scratch 2 file systems have a generated mount name, so the name fsx does not work
    for them.
  ja: Persistent と Scratch 2 のファイルシステムには自動生成されたマウント名があり、fsx という名前は使えません。
confirm:
  command: aws fsx describe-file-systems
  en: Compare the file system's MountName with the name after @tcp:/ in the message.
  ja: ファイルシステムの MountName を、メッセージの @tcp:/ に続く名前と比較します。
fix:
  en: >-
    volumeAttributes cannot be changed, so replace the PV and PVC. aws fsx describe-file-systems
    shows the values.
  ja: volumeAttributes は変更できないため、PV と PVC を置き換えます。値は aws fsx describe-file-systems で確認できます。
  by_hand: [recreate-pv]
  yaml: |
    # PersistentVolume
    spec:
      csi:
        driver: fsx.csi.aws.com
        volumeHandle: CORRECT_FILE_SYSTEM_ID
        volumeAttributes:
          dnsname: DNS_NAME
          mountname: MOUNT_NAME
risk:
  en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
  ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/awsdocs/amazon-fsx-lustre-user-guide/blob/2a84cf09f709a58ff3bec9738620fb9a06e4821d/doc_source/troubleshooting.md
  - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/blob/5b227125add708cd0b87c76abe1a4c074e71dfc5/examples/kubernetes/static_provisioning/README.md
examples:
  - >-
    mount.lustre: mount fs-0abc.fsx.us-east-1.amazonaws.com@tcp:/fsx at
    /var/lib/kubelet/pods/1f0c/mount failed: No such file or directory Is the MGS specification
    correct? Is the filesystem name correct?
near_misses:
  - >-
    mount.lustre: mount fs-0abc.fsx.us-east-1.amazonaws.com@tcp:/fsx at /mnt failed: Input/output
    error Is the MGS running?
