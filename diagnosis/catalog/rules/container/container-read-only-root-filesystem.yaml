title: 'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'mkdir /tmp*read-only file system'
  - 'mkdir /var/cache/*read-only file system'
  - 'mkdir /var/run/*read-only file system'
  - 'mkdir /var/log/*read-only file system'
  - 'mkdir /run/*read-only file system'
  - 'open /tmp*read-only file system'
  - 'open /var/cache/*read-only file system'
  - 'open /var/run/*read-only file system'
  - 'open /var/log/*read-only file system'
  - 'open /run/*read-only file system'
  - '''/tmp*read-only file system'
  - '''/var/cache/*read-only file system'
  - '''/var/run/*read-only file system'
  - '''/var/log/*read-only file system'
  - '''/run/*read-only file system'
  - '"/tmp*read-only file system'
  - '"/var/cache/*read-only file system'
  - '"/var/run/*read-only file system'
  - '"/var/log/*read-only file system'
  - '"/run/*read-only file system'
  - 'read-only file system: ''/tmp'
  - 'read-only file system, mkdir ''/tmp'
  - 'read-only file system, open ''/tmp'
  - 'Exception: /tmp/*read-only file system'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - ' /proc/'
  - ' /sys/'
  - '/proc/sys/'
  - '/sys/fs/'
  - 'sysctl'
  - '/secrets'
  - '/run/containerd'
  - '/var/log/pods'
  - '/run/udev'
summary:
  en: >-
    The container cannot write temporary files, likely because readOnlyRootFilesystem is set and no
    volume is mounted at that path.
  ja: コンテナが一時ファイルを書き込めません。readOnlyRootFilesystem が有効で、そのパスにボリュームがない可能性があります。
explanation:
  en: >-
    With readOnlyRootFilesystem, everything outside the mounted volumes is read-only, including
    /tmp, /run and /var/cache. A chart default or an admission policy may have set it. A ConfigMap
    mounted at the path has the same effect.
  ja: readOnlyRootFilesystem を有効にすると、/tmp、/run、/var/cache を含め、マウントしたボリューム以外はすべて読み取り専用になります。チャートのデフォルトやアドミッションポリシーが設定していることもあります。そのパスに ConfigMap をマウントした場合も同じです。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml | grep readOnlyRootFilesystem
  en: >-
    Check whether readOnlyRootFilesystem is true for the failing container, which confirms the
    cause.
  ja: 失敗したコンテナの値が true なら、これが原因です。
fix:
  en: >-
    Mount an emptyDir at the directory that the application writes to (DIRECTORY).
  ja: アプリケーションが書き込むディレクトリ(DIRECTORY)に emptyDir をマウントします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: scratch
              mountPath: DIRECTORY
      volumes:
        - name: scratch
          emptyDir: {}
values:
  DIRECTORY: 'mkdir() "*/client_temp" failed'
risk:
  en: An emptyDir hides the image's files in that directory, and is erased with the pod.
  ja: emptyDir はそのディレクトリにあるイメージのファイルを隠し、内容は Pod とともに消えます。
sources:
  - https://github.com/trueforge-org/truecharts/pull/1094
  - https://github.com/totmicro/helms/issues/24
  - https://github.com/openobserve/openobserve-helm-chart/issues/54
examples:
  - >-
    nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)
  - >-
    mkdir /tmp/cache: read-only file system
near_misses:
  - >-
    open /data/tmp/upload: read-only file system
