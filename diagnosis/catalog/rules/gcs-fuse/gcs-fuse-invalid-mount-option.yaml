title: 'the sidecar container failed with error: Incorrect Usage. flag provided but not defined'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'the sidecar container failed with error*flag provided but not defined'
  - 'the sidecar container failed with error*unknown flag'
  - 'gcsfuse failed with error*unknown flag'
summary:
  en: The Cloud Storage FUSE mount failed because gcsfuse does not recognize a mount option.
  ja: gcsfuse がマウントオプションを認識できないため、Cloud Storage FUSE のマウントに失敗しました。
explanation:
  en: >-
    Mount options are passed to gcsfuse as flags. The option in the message is misspelled, or does
    not exist in the gcsfuse version that the cluster provides.
  ja: マウントオプションはフラグとして gcsfuse に渡されます。メッセージのオプションは、綴りが誤っているか、クラスターが提供するバージョンの gcsfuse にありません。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE -c gke-gcsfuse-sidecar
  en: Look for the rejected flag in the sidecar's log.
  ja: ログに拒否されたフラグが表示されます。
fix:
  en: >-
    Correct or remove the option in the PV's mountOptions or in volumeAttributes.mountOptions, and
    then restart the pod.
  ja: PV の mountOptions または volumeAttributes.mountOptions でオプションを修正するか取り除き、Pod を再起動します。
  by_hand: [stop-pods]
lesson: volumes
sources:
  - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = InvalidArgument desc = the
    sidecar container failed with error: Incorrect Usage. flag provided but not defined:
    -implicit-dir
near_misses:
  - >-
    Incorrect Usage. flag provided but not defined: -port
