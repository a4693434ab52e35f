operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Maximum number of volumes allowed (*) exceeded'
  - 'VolumeSizeExceedsAvailableQuota'
  - 'CreateVolume failed due to exceeded quota'
  - '/volumes], but got 413'
summary:
  en: >-
    The Cinder volume cannot be created or expanded because the request exceeds the OpenStack
    project's volume quota.
  ja: 要求が OpenStack プロジェクトのボリュームのクォータを超えるため、Cinder のボリュームを作成または拡張できません。
explanation:
  en: >-
    Cinder limits both the number of volumes and their total gigabytes, and can limit each volume
    type separately. Boot volumes and volumes left over from deleted clusters count too.
  ja: Cinder はボリュームの数と合計容量を制限し、ボリュームタイプごとの上限も設定できます。ブートボリュームや、削除済みクラスターの残ったボリュームも計上されます。
confirm:
  command: openstack limits show --absolute
  en: >-
    In the cluster's OpenStack project, compare the number of volumes and gigabytes in use with
    maxTotalVolumes and maxTotalVolumeGigabytes.
  ja: クラスターのプロジェクトで実行します。使用中のボリューム数と容量を、maxTotalVolumes および maxTotalVolumeGigabytes と比べます。
fix:
  en: >-
    Ask the OpenStack administrator to raise the volumes or gigabytes quota, or remove volumes that
    are no longer needed.
  ja: OpenStack の管理者に volumes または gigabytes のクォータの引き上げを依頼するか、不要なボリュームを削除する。
risk:
  en: >-
    Additional storage increases cost. Deleting a volume to free quota destroys its data. Even an
    unattached volume may belong to a PV, so first check that no PV refers to it, and back it up.
  ja: ストレージを増やすと料金も増えます。ボリュームを削除するとデータは失われます。アタッチされていないボリュームも PV が使っていることがあるため、先に確認してバックアップしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/pull/1276
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/controllerserver.go
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
    CreateVolume failed with error Expected HTTP response code [202] when accessing [POST
    https://cloud.example.com:8776/v3/06ce/volumes], but got 413 instead {"overLimit": {"message":
    "VolumeLimitExceeded: Maximum number of volumes allowed (10) exceeded for quota 'volumes'.",
    "code": 413}}
near_misses:
  - >-
    Quota exceeded for cores: Requested 4, but already used 20 of 20 cores
