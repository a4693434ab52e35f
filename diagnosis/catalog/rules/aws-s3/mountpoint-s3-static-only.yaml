title: waiting for a volume to be created…external provisioner "s3.csi.aws.com"
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'waiting for a volume to be created*external provisioner "s3.csi.aws.com"'
  - 'waiting for a volume to be created*external provisioner ''s3.csi.aws.com'''
summary:
  en: >-
    The PVC stays Pending because the Mountpoint for S3 CSI driver does not support dynamic
    provisioning.
  ja: Mountpoint for S3 CSI ドライバーは動的プロビジョニングに対応していないため、PVC が Pending のままです。
explanation:
  en: >-
    The driver only mounts existing buckets through static PVs, so nothing acts on a StorageClass
    that names it.
  ja: ドライバーは静的な PV で既存のバケットをマウントするだけなので、StorageClass に指定しても何も作成されません。
confirm:
  command: kubectl get storageclass
  en: Check whether the PVC's StorageClass has the provisioner s3.csi.aws.com.
  ja: PVC の StorageClass のプロビジョナーが s3.csi.aws.com か確認します。
fix:
  en: >-
    Create a PV for the bucket, and recreate the PVC with storageClassName: "" and volumeName set to
    it.
  ja: >-
    バケットの PV を作成し、storageClassName: "" と、その PV を指す volumeName を指定して PVC を作り直します。
  by_hand: [restore-pvc]
  yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: s3-bucket
    spec:
      capacity:
        storage: 1200Gi # Ignored, but at least the PVC's request
      accessModes: [ReadWriteMany]
      csi:
        driver: s3.csi.aws.com
        volumeHandle: UNIQUE_ID
        volumeAttributes:
          bucketName: BUCKET_NAME
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/awslabs/mountpoint-s3-csi-driver/blob/57c6bedb46e2c1281883b80dad4d5d54b438b0de/docs/CONFIGURATION.md
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "s3.csi.aws.com" or manually
    created by system administrator
  - >-
    Waiting for a volume to be created either by the external provisioner 's3.csi.aws.com' or
    manually by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "ru.yandex.s3.csi"
