title: 'FATAL: data directory "…" has invalid permissions'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'data directory*has invalid permissions'
  - 'data directory*has group or world access'
  - 'Permissions should be u=rwx (0700)'
  - 'must be accessible by owner only'
  - 'are too open, please use 600'
  - 'data directory is readable by other users'
summary:
  en: >-
    The application rejects the file permissions on its volume as too open, likely because fsGroup
    or an SMB mount widened them.
  ja: アプリケーションがボリューム上のファイルの権限を緩すぎるとして拒否しました。fsGroup か SMB マウントが権限を広げた可能性があります。
explanation:
  en: >-
    PostgreSQL needs mode 0700 or 0750 on its data directory. RabbitMQ's Erlang cookie and Traefik's
    acme.json must be accessible only to their owner. With fsGroup, the kubelet adds group access to
    every file at each mount. SMB shares ignore chmod and use the mode in their mount options.
  ja: PostgreSQL はデータディレクトリのモードが 0700 か 0750 であることを要求します。RabbitMQ の Erlang cookie と Traefik の acme.json は、所有者だけがアクセスできる必要があります。fsGroup を設定すると、kubelet はマウントのたびに全ファイルへグループの権限を追加します。SMB 共有は chmod を無視し、マウントオプションのモードを使います。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o jsonpath='{.spec.securityContext}'
  en: >-
    Check whether the pod sets fsGroup without fsGroupChangePolicy: OnRootMismatch. If so, the
    kubelet probably widened the permissions. Otherwise, check whether the PV is an SMB share.
  ja: fsGroup があり、fsGroupChangePolicy が OnRootMismatch でなければ、kubelet による変更が疑われます。それ以外では、PV が SMB 共有かどうかを確認します。
fix:
  en: >-
    Keep fsGroup from widening the permissions, and reset them. MODE is 0700 for PostgreSQL, 0770
    for Nextcloud, and 0600 for .erlang.cookie or acme.json. On SMB, set dir_mode and file_mode in
    mountOptions instead.
  ja: fsGroup が権限を広げないようにして、権限を戻します。MODE は PostgreSQL では 0700、Nextcloud では 0770、.erlang.cookie や acme.json では 0600 です。SMB では、代わりに mountOptions の dir_mode と file_mode を設定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
        - name: chmod
          image: busybox:1.37
          command: [chmod, 'MODE', PATH_IN_ERROR]
          volumeMounts:
            - {name: VOLUME_NAME, mountPath: MOUNT_PATH}
sources:
  - https://github.com/apecloud/kubeblocks/issues/6471
  - https://github.com/yugabyte/yugabyte-db/issues/5814
  - https://github.com/evryfs/helm-charts/issues/235
  - https://github.com/sapcc/helm-charts/pull/11388
  - https://github.com/traefik/traefik-helm-chart/issues/164
  - https://github.com/traefik/traefik/issues/6972
  - https://github.com/owncloud/core/blob/0db82f53899a7486125cb6832ecfee44d61e8ee6/lib/private/legacy/util.php
examples:
  - >-
    FATAL: data directory "/home/postgres/pgdata/pgroot/data" has invalid permissions
  - >-
    Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only
  - >-
    unable to get ACME account: permissions 660 for /data/acme.json are too open, please use 600
  - >-
    Your Data directory is readable by other users
near_misses:
  - >-
    Permissions 0644 for '/root/.ssh/id_rsa' are too open.
