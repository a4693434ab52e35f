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
    Create a PV whose volumeHandle has the form fs-ID, fs-ID:/path or fs-ID::fsap-ID. Replace fs-ID
    with the file system ID and fsap-ID with the access point ID.
  ja: volumeHandle が fs-ID、fs-ID:/path、fs-ID::fsap-ID のいずれかの形式の PV を作成する。fs-ID はファイルシステムの ID、fsap-ID はアクセスポイントの ID に置き換えます。
risk:
  en: >-
    Changing volumeHandle requires a new PV and PVC and a restart of the pods. Before you delete the
    old PV or PVC, set the PV's reclaim policy to Retain, or the data can be deleted.
  ja: ボリュームソースの変更には、新しい PV と PVC、および Pod の再起動が必要です。古い PV や PVC を削除する前に回収ポリシーを Retain にしないと、データが削除されることがあります。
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
