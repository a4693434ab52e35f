title: mounting "…/volume-subpaths/…" to rootfs at "…" caused "no such file or directory"
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'mounting*volume-subpaths*no such file or directory'
summary:
  en: >-
    The container cannot restart, likely because the ConfigMap or Secret behind a subPath mount
    changed while the pod was running.
  ja: コンテナを再起動できません。Pod の実行中に、subPath でマウントした ConfigMap または Secret が変更された可能性があります。
explanation:
  en: >-
    A subPath is bound to one version of a file. An update removes that version, and kubelets before
    1.19 reuse the stale mount when the container restarts. A subPath directory that was removed
    from a volume has the same effect.
  ja: subPath はファイルの特定の版にバインドされます。更新でその版が削除されると、1.19 より前の kubelet はコンテナの再起動時に無効なマウントを再利用します。ボリュームから subPath のディレクトリを削除した場合も同じです。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check whether the container has restarted and mounts a ConfigMap or Secret with a subPath.
  ja: コンテナが再起動しており、ConfigMap か Secret を subPath でマウントしているか確認します。
fix:
  en: >-
    Delete the pod so that its controller recreates it. To prevent a recurrence, roll out new pods
    whenever the configuration changes.
  ja: Pod を削除してコントローラーに再作成させます。再発を防ぐには、設定を変更するたびに Pod をロールアウトします。
  action: delete-pod
risk:
  en: Deleting the pod discards its emptyDir data.
  ja: Pod を削除すると、emptyDir のデータは失われます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/68211
  - https://github.com/kubernetes/kubernetes/issues/61076
  - https://github.com/kubernetes/kubernetes/pull/93272
examples:
  - >-
    OCI runtime create failed: rootfs_linux.go:58: mounting
    "/var/lib/kubelet/pods/b9ff/volume-subpaths/config/app/2" to rootfs at "/etc/app/extra.ini"
    caused "no such file or directory": unknown
near_misses:
  - >-
    exec: "/app/start": stat /app/start: no such file or directory
