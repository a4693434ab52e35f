title: 'can''t create temp file ''/etc/…'': Read-only file system'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - '/..data*read-only file system'
  - '/..20*read-only file system'
  - '/config:*read-only file system'
  - '/config'':*read-only file system'
  - '/conf.d*read-only file system'
  - 'chown: *''/etc/*read-only file system'
  - 'chown: * /etc/*read-only file system'
  - 'chmod: *''/etc/*read-only file system'
  - 'chmod: * /etc/*read-only file system'
  - 'sed: *''/etc/*read-only file system'
  - 'sed: * /etc/*read-only file system'
  - '.conf: read-only file system'
  - '.conf'': read-only file system'
  - '.yaml: read-only file system'
  - '.yaml'': read-only file system'
  - '.yml: read-only file system'
  - '.yml'': read-only file system'
  - '.ini: read-only file system'
  - '.ini'': read-only file system'
  - '.cnf: read-only file system'
  - '.cnf'': read-only file system'
  - '.properties: read-only file system'
  - '.properties'': read-only file system'
  - 'sed: cannot rename /*Device or resource busy'
  - 'EBUSY: resource busy or locked, rename ''/'
  - 'mv: cannot move*.json'': Device or resource busy'
  - 'mv: cannot move*.yaml'': Device or resource busy'
  - 'mv: cannot move*.yml'': Device or resource busy'
  - 'mv: cannot move*.conf'': Device or resource busy'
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
  - '/etc/hosts'
  - '/etc/resolv.conf'
  - '/.config'
  - 'rename*node_modules'
  - 'read-only file system?'
summary:
  en: >-
    The container cannot modify a configuration file, likely because it is mounted from a ConfigMap
    or Secret, which is read-only.
  ja: コンテナが設定ファイルを変更できません。読み取り専用の ConfigMap か Secret からマウントされている可能性があります。
explanation:
  en: >-
    ConfigMap, Secret and projected volumes are always read-only, whatever readOnly and defaultMode
    say. Entrypoints that edit or chown their configuration fail on them. A single mounted file
    (subPath or hostPath) cannot be replaced by a rename either, and reports that it is busy. If no
    volume covers the path, the cause is readOnlyRootFilesystem.
  ja: ConfigMap、Secret、projected のボリュームは、readOnly や defaultMode の値にかかわらず常に読み取り専用です。設定ファイルの編集や chown を行うエントリポイントは失敗します。単体でマウントしたファイル(subPath や hostPath)は名前の変更による置き換えもできず、busy のエラーになります。パスがボリューム上にない場合は、readOnlyRootFilesystem が原因です。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Find the path from the error under Mounts. Check whether its entry under Volumes has the type
    ConfigMap, Secret or Projected, or whether the mount is a single file.
  ja: Mounts でエラーのパスを探します。Volumes の対応する項目の種類が ConfigMap、Secret、Projected のいずれかであるか、単一ファイルのマウントです。
fix:
  en: >-
    Copy the files from the read-only VOLUME_NAME into an emptyDir, and mount that in the
    application's container instead.
  ja: 読み取り専用の VOLUME_NAME のファイルを emptyDir にコピーし、アプリケーションのコンテナには代わりにその emptyDir をマウントします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      initContainers:
        - name: copy
          image: busybox:1.37
          command: [sh, -c, 'cp -L /from/* /to']
          volumeMounts:
            - {name: VOLUME_NAME, mountPath: /from}
            - {name: copy, mountPath: /to}
      volumes:
        - {name: copy, emptyDir: {}}
risk:
  en: >-
    The copy receives no updates, and edits are lost with the pod. For Secrets, set medium: Memory.
  ja: >-
    コピーには更新が反映されず、編集内容は Pod とともに失われます。Secret では medium: Memory を設定してください。
sources:
  - https://github.com/rabbitmq/rabbitmq-peer-discovery-k8s/issues/37
  - https://github.com/jameswynn/helm-charts/issues/12
  - https://github.com/kelseyhightower/consul-on-kubernetes/issues/28
  - https://github.com/docker-mailserver/docker-mailserver/issues/2094
  - https://github.com/crazy-max/docker-samba/issues/12
  - https://github.com/paperclipinc/openclaw-operator/issues/9
  - https://github.com/apache/apisix-docker/issues/529
  - https://github.com/gavinmcfall/home-ops/pull/1983
  - https://github.com/scality/cloudserver/issues/3837
examples:
  - >-
    sed: can't create temp file '/etc/rabbitmq/rabbitmq.confXXXXXX': Read-only file system
  - >-
    chown: /app/config/..data: Read-only file system
  - >-
    chown: /consul/config: Read-only file system
  - >-
    sed: cannot rename /usr/local/apisix/conf/sed4Q83NO: Device or resource busy
  - >-
    Error: EBUSY: resource busy or locked, rename '/home/app/app.json.1.tmp' -> '/home/app/app.json'
  - >-
    mv: cannot move 'config.json.tmp' to 'config.json': Device or resource busy
near_misses:
  - >-
    sed: cannot rename /etc/hosts.sedH2D8Sk: Device or resource busy
  - >-
    10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only
    file system?)
  - >-
    app.config loaded, but mkdir /srv/cache: read-only file system
  - >-
    EBUSY: resource busy or locked, rename '/app/node_modules/a' -> '/app/node_modules/b'
