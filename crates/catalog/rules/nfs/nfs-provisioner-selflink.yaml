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
    Old provisioners, most often nfs-client-provisioner, cannot reference a
    PVC without selfLink, so new PVCs stay Pending. Old OpenEBS and hostpath provisioners fail in
    the same way.
  ja: 古いプロビジョナー(多くは nfs-client-provisioner)は selfLink がないと PVC を参照できず、新しい PVC は Pending のままになります。古い OpenEBS や hostpath のプロビジョナーも同様に失敗します。
confirm:
  command: kubectl get deployments -A -o wide | grep -i provisioner
  en: Check the provisioner's image. nfs-client-provisioner v3 and earlier are affected.
  ja: プロビジョナーのイメージを確認します。nfs-client-provisioner は v3 以前が該当します。
fix:
  en: >-
    Upgrade the provisioner. For NFS, use nfs-subdir-external-provisioner v4.0.2 or later with the
    same PROVISIONER_NAME. Avoid the old workaround of disabling the RemoveSelfLink feature gate,
    because the API server does not start with that setting in Kubernetes 1.24 and later.
  ja: プロビジョナーをアップグレードする。NFS では、同じ PROVISIONER_NAME で nfs-subdir-external-provisioner v4.0.2 以降を使います。RemoveSelfLink フィーチャーゲートを無効にする以前の回避策は使わないでください。Kubernetes 1.24 以降では API サーバーが起動しなくなります。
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
