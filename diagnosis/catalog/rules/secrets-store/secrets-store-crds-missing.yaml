title: no matches for kind "SecretProviderClass"
operation: mount
persistence: unknown
confidence: likely
fault: driver-missing
patterns:
  - 'no matches for kind "SecretProviderClass"'
summary:
  en: >-
    The cluster does not recognize SecretProviderClass, likely because the Secrets Store CSI
    Driver's CRDs are missing or too old.
  ja: クラスターが SecretProviderClass を認識しません。Secrets Store CSI Driver の CRD がないか、古すぎる可能性があります。
explanation:
  en: >-
    SecretProviderClass is a custom resource whose CRD is installed with the driver. The error also
    occurs if the installed CRD does not serve the requested apiVersion.
  ja: SecretProviderClass はカスタムリソースで、その CRD はドライバーと一緒にインストールされます。インストール済みの CRD が要求された apiVersion を提供していない場合も、同じエラーになります。
confirm:
  command: kubectl api-resources --api-group=secrets-store.csi.x-k8s.io
  en: >-
    Check that secretproviderclasses is listed, and compare its APIVERSION with the version in the
    message.
  ja: secretproviderclasses が表示されることを確認し、APIVERSION をメッセージのバージョンと比べます。
fix:
  en: >-
    Install the Secrets Store CSI Driver, or upgrade it and its CRDs. Then apply the
    SecretProviderClass again.
  ja: Secrets Store CSI Driver をインストールするか、CRD とともにアップグレードします。その後、SecretProviderClass を適用し直します。
  command: helm install csi-secrets-store secrets-store-csi-driver --repo https://kubernetes-sigs.github.io/secrets-store-csi-driver/charts -n kube-system
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/getting-started/upgrades.md
  - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/655
examples:
  - >-
    no matches for kind "SecretProviderClass" in version "secrets-store.csi.x-k8s.io/v1"
near_misses:
  - >-
    SecretProviderClass.secrets-store.csi.x-k8s.io "keys" not found
