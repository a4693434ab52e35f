title: 'unexpected error getting claim reference: selfLink was empty, can''t make reference'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'selfLink was empty'
context:
  - 'claim reference'
  - 'provision'
  - 'PersistentVolume'
summary:
  en: >-
    The provisioner is too old for this cluster: it needs the selfLink field, which Kubernetes 1.20
    stopped setting.
  ja: プロビジョナーがこのクラスターには古すぎます。Kubernetes 1.20 から設定されなくなった selfLink フィールドに依存しています。
explanation:
  en: >-
    Provisioners built with old Kubernetes client libraries use selfLink to refer to a PVC. Without
    it, they cannot provision volumes, so new PVCs stay Pending. The most common example is
    nfs-client-provisioner v3 and earlier.
  ja: 古い Kubernetes クライアントライブラリでビルドされたプロビジョナーは、selfLink で PVC を参照します。これがないとボリュームをプロビジョニングできず、新しい PVC は Pending のままになります。最も多い例は、v3 以前の nfs-client-provisioner です。
confirm:
  command: kubectl get deployments -A -o wide | grep -i provisioner
  en: Find the provisioner's version in the IMAGES column.
  ja: IMAGES 列でプロビジョナーのバージョンを確認します。
fix:
  en: >-
    Upgrade the provisioner. For nfs-client-provisioner, switch to its successor and keep
    PROVISIONER_NAME. Do not disable the RemoveSelfLink feature gate: that stops the API server in
    Kubernetes 1.24 and later.
  ja: プロビジョナーをアップグレードします。nfs-client-provisioner は、PROVISIONER_NAME を変えずに後継のイメージへ切り替えます。Kubernetes 1.24 以降では API サーバーが起動しなくなるため、RemoveSelfLink フィーチャーゲートは無効にしないでください。
  command: kubectl set image deployment/nfs-client-provisioner nfs-client-provisioner=registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2 -n DRIVER_NAMESPACE
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/25
  - https://github.com/kubernetes/kubernetes/issues/118582
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/blob/59a3ca2cd10febfbe200c8676c4107be95f267a9/CHANGELOG.md
  - https://github.com/openebs/openebs/issues/3314
examples:
  - >-
    E1210 14:42:01.500487 1 controller.go:1004] provision "default/data" class
    "managed-nfs-storage": unexpected error getting claim reference: selfLink was empty, can't make
    reference
near_misses:
  - >-
    selfLink: /api/v1/namespaces/default/persistentvolumeclaims/data
