title: found a backup with status "InProgress" during the server starting, mark it as "Failed"
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'during the server starting, mark it as'
  - 'restic backup*signal: killed'
  - 'pod volume backup failed*signal: killed'
  - 'during the velero server starting, mark it as'
  - 'during the node-agent starting, mark it as'
  - 'velero*dial unix /tmp/plugin*connection refused'
  - 'dial unix /tmp/plugin*connection refused*velero'
  - 'dial unix /tmp/plugin*connection refused*logSource='
  - 'msg="backup failed"*transport is closing'
  - 'msg="backup failed"*error reading from server: EOF'
  - 'plugin process exited*velero-plugin*signal: killed'
summary:
  en: >-
    A Velero backup or restore was interrupted, likely because the server or node-agent ran out of
    memory.
  ja: Velero のバックアップまたは復元が中断されました。サーバーか node-agent がメモリ不足になった可能性があります。
explanation:
  en: >-
    Kopia and restic need more memory as the number of files grows, and their cache can fill the
    node's ephemeral storage and cause an eviction. Velero fails or cancels work that was in
    progress during any restart, including an upgrade.
  ja: Kopia と restic はファイル数が多いほどメモリを使います。キャッシュがノードのエフェメラルストレージを使い切り、Pod が退避されることもあります。アップグレードを含め、再起動時に実行中だった処理は失敗またはキャンセルになります。
confirm:
  command: kubectl describe pods -n velero
  en: Look for restarts and OOMKilled under Last State.
  ja: 再起動の回数と、Last State の OOMKilled を確認します。
fix:
  en: >-
    In Velero's chart, raise the memory limit of the server or node-agent that was killed, for
    example to double. Then start a new backup or restore.
  ja: Velero のチャートで、強制終了されたサーバーまたは node-agent のメモリの limit を、たとえば 2 倍に引き上げます。その後、バックアップまたは復元をやり直します。
  yaml: |
    # values.yaml
    resources:
      limits:
        memory: SERVER_LIMIT
    nodeAgent:
      resources:
        limits:
          memory: NODE_AGENT_LIMIT
then:
  - en: >-
      If the pod was evicted, limit Kopia's cache with cacheLimitMB in the backup repository
      ConfigMap instead.
    ja: Pod が退避された場合は、代わりにバックアップリポジトリ用 ConfigMap の cacheLimitMB で Kopia のキャッシュを制限します。
    alternative: true
risk:
  en: >-
    Changing the memory settings restarts the Velero or node-agent pods and interrupts other running
    backups.
  ja: メモリの設定を変更すると Velero や node-agent の Pod が再起動し、実行中の他のバックアップも中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/cmd/server/server.go
  - https://github.com/velero-io/velero/issues/5945
  - https://github.com/velero-io/velero/issues/6413
  - https://github.com/velero-io/velero/issues/7761
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/backup-repository-configuration.md
  - https://github.com/velero-io/velero/issues/3234
  - https://github.com/velero-io/velero/issues/6780
examples:
  - >-
    found a backup with status "InProgress" during the server starting, mark it as "Failed"
  - >-
    found a datadownload with status "InProgress" during the node-agent starting, mark it as cancel
  - >-
    level=error msg="backup failed" controller=backup error="rpc error: code = Unavailable desc =
    transport is closing" key=velero/daily
  - >-
    transport: error while dialing: dial unix /tmp/plugin2309637438: connect: connection refused
    backup=velero/daily
near_misses:
  - >-
    go build: signal: killed
  - >-
    vault: transport: error while dialing: dial unix /tmp/plugin1234: connect: connection refused
