title: Back-off restarting failed container
simulated: true
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'Back-off restarting failed container'
  - 'CrashLoopBackOff'
  - 'Permission denied'
  - 'Read-only file system'
  - 'No space left on device'
  - 'Input/output error'
  - 'Stale file handle'
summary:
  en: >-
    The container keeps failing. If its log shows a file error, the application likely cannot use
    its mounted volume.
  ja: コンテナが失敗を繰り返しています。ログにファイルのエラーがあれば、アプリケーションがマウント済みのボリュームを使えていない可能性があります。
explanation:
  en: >-
    Kubernetes reports no storage error once a volume is mounted, so the real error is only in the
    container's log. Common ones are a volume that root owns, a full volume, a filesystem that has
    become read-only, and a lost+found directory where a database expects an empty one.
  ja: ボリュームのマウント後は Kubernetes がストレージのエラーを報告しないため、本当のエラーはコンテナのログにしかありません。よくあるのは、ボリュームの所有者が root である、空き容量がない、ファイルシステムが読み取り専用になった、データベースが空を想定するディレクトリに lost+found がある、などです。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --previous --tail=50
  en: Look for an error about a path under one of the container's volumeMounts.
  ja: コンテナの volumeMounts 配下のパスに関するエラーを探します。
fix:
  en: >-
    Paste the container's log and the output of kubectl describe pod into the diagnosis (tsunagu
    why), which looks for the specific cause and its fix.
  ja: コンテナのログと kubectl describe pod の出力を診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
sources:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
examples:
  - >-
    Back-off restarting failed container
  - >-
    mkdir: cannot create directory '/var/lib/grafana/plugins': Permission denied
near_misses:
  - >-
    Back-off pulling image "registry.example/missing:1"
