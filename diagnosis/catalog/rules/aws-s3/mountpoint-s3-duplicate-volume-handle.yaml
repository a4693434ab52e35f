title: Failed to receive mount options from /comm/mount.sock
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'Failed to receive mount options from'
summary:
  en: >-
    The Mountpoint pod never received a mount request, likely because two S3 PVs share the same
    volumeHandle.
  ja: Mountpoint の Pod にマウント要求が届きませんでした。2 つの S3 の PV が同じ volumeHandle を使っている可能性があります。
explanation:
  en: >-
    The kubelet treats PVs with the same volumeHandle as one volume and mounts only one of them.
    Anything else that blocks the workload pod's volume setup has the same effect.
  ja: kubelet は volumeHandle が同じ PV を 1 つのボリュームとみなし、片方だけをマウントします。ワークロードの Pod のボリューム準備を妨げる他の問題でも、同じ結果になります。
confirm:
  command: kubectl get pv -o custom-columns=NAME:.metadata.name,HANDLE:.spec.csi.volumeHandle
  en: Look for duplicate handles. If there are none, read the workload pod's events.
  ja: 重複するハンドルを探します。なければ、ワークロードの Pod のイベントを確認します。
fix:
  en: >-
    Replace one of the PVs and its PVC, using a unique volumeHandle. If the handles are already
    unique, fix the FailedMount error in the workload pod's events.
  ja: 一意の volumeHandle を指定して、一方の PV とその PVC を置き換えます。すでに一意の場合は、ワークロードの Pod のイベントにある FailedMount エラーを解消します。
risk:
  en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
  ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/TROUBLESHOOTING.md
examples:
  - >-
    Failed to receive mount options from /comm/mount.sock: failed to accept connection from unix
    socket /comm/mount.sock: accept unix /comm/mount.sock: i/o timeout
near_misses:
  - >-
    Trying to receive mount options from /comm/mount.sock
