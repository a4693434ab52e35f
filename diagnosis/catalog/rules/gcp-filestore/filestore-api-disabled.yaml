title: Cloud Filestore API has not been used in project
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Cloud Filestore API has not been used in project'
summary:
  en: >-
    The Filestore instance cannot be created because the Cloud Filestore API is not enabled in the
    project.
  ja: プロジェクトで Cloud Filestore API が有効になっていないため、Filestore インスタンスを作成できません。
explanation:
  en: Enabling the Filestore CSI driver on a cluster does not enable the API that it calls.
  ja: クラスターで Filestore CSI ドライバーを有効にしても、ドライバーが呼び出す API は有効になりません。
confirm:
  command: gcloud services list --enabled --filter=file.googleapis.com
  en: >-
    Check whether the API is enabled in the project named in the message. It is disabled if
    file.googleapis.com is not listed.
  ja: メッセージにあるプロジェクトで実行します。file.googleapis.com が表示されなければ API は無効です。
fix:
  en: Enable the API in the project that the message names, and wait a few minutes.
  ja: メッセージにあるプロジェクトで API を有効にし、数分待ちます。
  command: gcloud services enable file.googleapis.com --project=PROJECT_ID
risk:
  en: >-
    Enabling the API lets Pending PVCs create Filestore instances, which are billed for at least
    their tier's minimum capacity.
  ja: API を有効にすると、Pending の PVC から Filestore インスタンスが作成され、少なくともティアの最小容量分が課金されます。
lesson: volumes
sources:
  - https://github.com/kubeflow/kubeflow/issues/1280
examples:
  - >-
    PERMISSION_DENIED: Cloud Filestore API has not been used in project 123456789012 before or it is
    disabled.
near_misses:
  - >-
    Cloud SQL Admin API has not been used in project 123456789012 before or it is disabled.
