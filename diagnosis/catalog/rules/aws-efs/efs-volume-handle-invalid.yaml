title: 'is invalid: Expected a file system ID of the form'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'is invalid: Expected a file system ID of the form'
  - 'has an invalid access point ID'
  - 'is invalid: Expected at most*fields separated by '':'''
summary:
  en: The EFS volume cannot be mounted because the PV's volumeHandle is malformed.
  ja: PV の volumeHandle の形式が正しくないため、EFS ボリュームをマウントできません。
explanation:
  en: >-
    The driver expects a file system ID, optionally followed by a path and an access point ID,
    separated by colons. DNS names, ARNs and unreplaced placeholders are rejected.
  ja: ドライバーが受け付けるのは、ファイルシステム ID と、省略可能なパスおよびアクセスポイント ID をコロンで区切った形式です。DNS 名、ARN、置換されていないプレースホルダーは拒否されます。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check the format of VolumeHandle. If it has an access point but no path, two colons must
    separate the IDs.
  ja: VolumeHandle を確認します。パスなしでアクセスポイントを指定するには、コロンが 2 つ必要です。
fix:
  en: >-
    volumeHandle cannot be changed, so replace the PV and PVC. Without an access point, use only the
    file system ID, optionally followed by :/path.
  ja: volumeHandle は変更できないため、PV と PVC を置き換えます。アクセスポイントを使わない場合は、ファイルシステム ID だけを指定し、必要に応じて :/path を続けます。
  by_hand: [recreate-pv]
  yaml: |
    # PersistentVolume
    spec:
      csi:
        driver: efs.csi.aws.com
        volumeHandle: CORRECT_FILE_SYSTEM_ID::ACCESS_POINT_ID
risk:
  en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
  ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/node.go
examples:
  - >-
    rpc error: code = InvalidArgument desc = volume ID 'fsap-0abc' is invalid: Expected a file
    system ID of the form 'fs-...'
near_misses:
  - >-
    rpc error: code = InvalidArgument desc = Volume ID not provided
