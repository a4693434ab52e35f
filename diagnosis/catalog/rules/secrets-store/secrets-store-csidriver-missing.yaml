title: volume mode "Ephemeral" not supported by driver secrets-store.csi.k8s.io
operation: mount
persistence: permanent
confidence: likely
fault: driver-missing
patterns:
  - 'not supported by driver secrets-store.csi.k8s.io'
summary:
  en: >-
    The secrets volume could not be mounted, likely because the Secrets Store CSI Driver is not
    installed or is only partly installed.
  ja: シークレットのボリュームをマウントできません。Secrets Store CSI Driver がインストールされていないか、インストールが不完全である可能性があります。
explanation:
  en: >-
    The kubelet mounts an inline CSI volume only if the driver has a CSIDriver object that lists the
    Ephemeral mode. That object is installed with the driver, so it is missing if only a provider,
    such as the one for Vault, was installed.
  ja: kubelet がインラインの CSI ボリュームをマウントするのは、Ephemeral モードを記載した CSIDriver オブジェクトがある場合だけです。このオブジェクトはドライバーと一緒にインストールされるため、Vault 用などのプロバイダーだけをインストールした場合は存在しません。
confirm:
  command: kubectl get csidriver secrets-store.csi.k8s.io
  en: Check that the CSIDriver object exists and shows Ephemeral under MODES.
  ja: CSIDriver オブジェクトが存在し、MODES に Ephemeral があることを確認します。
fix:
  en: >-
    Install the Secrets Store CSI Driver. If you installed it from manifests, apply csidriver.yaml
    instead.
  ja: Secrets Store CSI Driver をインストールします。マニフェストでインストール済みの場合は、代わりに csidriver.yaml を適用します。
  command: helm install csi-secrets-store secrets-store-csi-driver --repo https://kubernetes-sigs.github.io/secrets-store-csi-driver/charts -n kube-system
lesson: volumes
sources:
  - https://github.com/hashicorp/vault-csi-provider/issues/179
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/1135
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/155
examples:
  - >-
    MountVolume.NewMounter initialization failed for volume "secrets" : volume mode "Ephemeral" not
    supported by driver secrets-store.csi.k8s.io (no CSIDriver object)
near_misses:
  - >-
    volume mode "Ephemeral" not supported by driver ebs.csi.aws.com (no CSIDriver object)
