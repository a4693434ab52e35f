title: 'rpc error: code = Unknown desc = Timeout waiting for mount'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'desc = Timeout waiting for mount'
  - 'GRPC error: Timeout waiting for mount'
  - 'Error fuseMount command:'
  - 'Error starting systemd unit geesefs'
  - '/globalmount: software caused connection abort'
  - 'stat /*/mount: connection refused'
context:
  - 's3.csi'
  - 'csi-s3'
  - 's3fs'
  - 'geesefs'
  - 'goofys'
  - 'Timeout waiting for mount'
  - 'Error fuseMount command'
unless:
  - 'seaweedfs'
overrides:
  - csi-backend-unreachable
summary:
  en: >-
    The FUSE client did not mount the bucket, likely because it cannot reach the S3 endpoint or its
    settings are wrong.
  ja: S3 のエンドポイントに接続できないか設定が誤っているため、FUSE クライアントがバケットをマウントできなかった可能性があります。
explanation:
  en: >-
    The client (GeeseFS, s3fs or goofys) exited or stalled at startup. GeeseFS runs as a systemd
    unit on the node by default, where cluster DNS names usually do not resolve, even if
    provisioning worked. Old systemd versions reject the unit.
  ja: クライアント(GeeseFS、s3fs、goofys)が起動時に終了したか、応答しなくなりました。GeeseFS は既定でノードの systemd ユニットとして動くため、プロビジョニングが成功しても、通常はクラスターの DNS 名を解決できません。古い systemd はユニット自体を拒否します。
confirm:
  command: journalctl -u 'geesefs-*'
  en: >-
    On the pod's node, check the GeeseFS log for the error. For other clients, read the node
    plugin's log.
  ja: Pod のノードで実行し、クライアントのエラーを確認します。ほかのクライアントでは、ノードプラグインのログを読みます。
fix:
  en: >-
    Use an endpoint that the node itself can resolve, reach and trust, and check the bucket, region
    and keys in the Secret. If systemd causes the failure, upgrade the driver or add --no-systemd to
    the volume's options.
  ja: ノード自身が名前解決、接続、証明書の検証をできるエンドポイントを使い、バケットと Secret のリージョン、キーを確認します。systemd が原因なら、ドライバーをアップグレードするか、ボリュームの options に --no-systemd を追加します。
risk:
  en: >-
    If you use the --no-systemd option, restarting the node plugin breaks its mounts until the pods
    that use them are recreated.
  ja: --no-systemd では、ノードプラグインを再起動すると、Pod を再作成するまでマウントが使えなくなります。
lesson: volumes
sources:
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/1
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/28
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/93
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/96
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/107
  - https://github.com/yandex-cloud/k8s-csi-s3/issues/130
  - https://github.com/yandex-cloud/geesefs/issues/147
  - https://github.com/yandex-cloud/k8s-csi-s3/blob/cd2d29f0e655e30812c75fa5fb4c212cc04631b4/README.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = Unknown desc = Timeout
    waiting for mount
  - >-
    rpc error: code = Unknown desc = Error fuseMount command: geesefs
  - >-
    Error starting systemd unit geesefs-volume.service on host: Cannot set property ExecStopPost, or
    unknown property.
  - >-
    stat /var/lib/kubelet/plugins/kubernetes.io/csi/ru.yandex.s3.csi/6906/globalmount: software
    caused connection abort
near_misses:
  - >-
    Mounting fuse with command: geesefs and args: [--endpoint https://s3.example.com]
  - >-
    GRPC error: stat /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/pvc-3f1a/mount: connection
    refused
