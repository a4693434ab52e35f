title: 'container has runAsNonRoot and image has non-numeric user … container: restore-wait'
operation: restore
persistence: permanent
confidence: likely
patterns:
  - 'container has runAsNonRoot*container: restore-wait'
  - 'container has runAsNonRoot*container: restic-wait'
  - 'ERROR looking for /restores/*permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    A restored pod is stuck in Init, likely because Velero's restore helper runs as an unsuitable
    user.
  ja: 復元した Pod が Init のまま止まっています。Velero の復元ヘルパーの実行ユーザーが適切でない可能性があります。
explanation:
  en: >-
    Velero adds an init container that waits for a marker file in each restored volume. The
    container cannot start under runAsNonRoot without a numeric user ID, and cannot see the marker
    if its user cannot read the volume.
  ja: Velero は、復元する各ボリュームにマーカーファイルができるのを待つ init コンテナを追加します。数値のユーザーがないと runAsNonRoot では起動できず、ボリュームを読めないユーザーではマーカーを確認できません。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: Compare the securityContext of restore-wait (or restic-wait) with that of the application.
  ja: restore-wait(または restic-wait)の securityContext を、アプリケーションのものと比較します。
fix:
  en: >-
    In Velero's namespace, create or edit the ConfigMap labeled velero.io/plugin-config and
    velero.io/pod-volume-restore: RestoreItemAction. Set secCtxRunAsUser in it to the application's
    numeric user ID, and restore again into an empty namespace.
  ja: >-
    Velero の Namespace に、velero.io/plugin-config と velero.io/pod-volume-restore: RestoreItemAction のラベルを付けた ConfigMap を作成または編集します。その secCtxRunAsUser にアプリケーションの数値のユーザー ID を設定し、空の Namespace に復元し直します。
risk:
  en: >-
    Do not delete the pod before its PodVolumeRestore is Completed, or its replacement starts with
    missing data. Changing the restore helper's ConfigMap affects all restores. Restoring again
    starts a second copy of the application.
  ja: PodVolumeRestore が Completed になる前に Pod を削除しないでください。代わりの Pod がデータの欠けた状態で起動します。復元ヘルパーの ConfigMap を変更すると、すべての復元に影響します。復元し直すと、アプリケーションがもう 1 つ起動します。
sources:
  - https://github.com/velero-io/velero/issues/3876
  - https://github.com/elastisys/compliantkubernetes-apps/issues/1766
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
examples:
  - >-
    Error: container has runAsNonRoot and image has non-numeric user (nonroot), cannot verify user
    is non-root (pod: "db-0", container: restore-wait)
  - >-
    ERROR looking for /restores/data/.velero/b10e: stat /restores/data/.velero/b10e: permission
    denied
near_misses:
  - >-
    Error: container has runAsNonRoot and image will run as root (pod: "db-0", container: db)
