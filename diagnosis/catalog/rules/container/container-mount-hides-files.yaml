title: 'open() "/etc/nginx/mime.types" failed (2: No such file or directory)'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'open() "/etc/nginx/mime.types" failed (2: No such file'
  - 'open() "/etc/nginx/nginx.conf" failed (2: No such file'
  - 'open() "/etc/nginx/fastcgi_params" failed (2: No such file'
  - 'error: /etc/nginx/conf.d/default.conf is not a file or does not exist'
cleared_by:
  - 'start worker process'
  - 'HTTP/1.1" 200'
summary:
  en: >-
    nginx cannot find its own files, likely because a ConfigMap or other volume is mounted over
    /etc/nginx and hides them.
  ja: nginx が自身のファイルを見つけられません。/etc/nginx にマウントした ConfigMap などのボリュームが、それらを隠している可能性があります。
explanation:
  en: >-
    A volume replaces the whole directory at its mountPath. Kubernetes does not merge it with the
    image's files or copy them into it. With subPath, only one file is replaced. If no volume covers
    the path, the image lacks the file. nginx's notice that default.conf does not exist is harmless
    if nginx then starts.
  ja: ボリュームは mountPath のディレクトリ全体を置き換えます。Kubernetes は、イメージのファイルをボリュームと統合したり、コピーしたりしません。subPath を使うと、1 つのファイルだけを置き換えられます。そのパスにボリュームがなければ、イメージにファイルがありません。default.conf が存在しないという nginx の通知は、その後 nginx が起動すれば問題ありません。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Under Mounts, look for a volume at a directory that contains the missing file.
  ja: Mounts で、見つからないファイルを含むディレクトリにボリュームがマウントされていないか確認します。
fix:
  en: >-
    Mount only your file, with subPath set to its key in the ConfigMap. A file with only server
    blocks belongs in /etc/nginx/conf.d instead.
  ja: subPath に ConfigMap のキーを指定して、そのファイルだけをマウントします。server ブロックだけのファイルは、代わりに /etc/nginx/conf.d に置きます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: VOLUME_NAME
              mountPath: /etc/nginx/nginx.conf
              subPath: nginx.conf
risk:
  en: A file mounted with subPath receives no updates until the pod restarts.
  ja: subPath でマウントしたファイルには、Pod を再起動するまで更新が反映されません。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/44815
  - https://github.com/kubernetes/kubernetes/issues/45000
  - https://github.com/nginx/docker-nginx/issues/345
  - https://github.com/giantswarm/happa/pull/185
  - https://github.com/anshulc55/Kubernetes_Devops/pull/1
  - https://github.com/spujadas/elk-docker/issues/364
  - https://github.com/docker/for-linux/issues/256
examples:
  - >-
    nginx: [emerg] open() "/etc/nginx/mime.types" failed (2: No such file or directory) in
    /etc/nginx/nginx.conf:12
  - >-
    10-listen-on-ipv6-by-default.sh: error: /etc/nginx/conf.d/default.conf is not a file or does not
    exist
near_misses:
  - >-
    10-listen-on-ipv6-by-default.sh: info: /etc/nginx/conf.d/default.conf is not a file or does not
    exist
  - >-
    open() "/usr/share/nginx/html/favicon.ico" failed (2: No such file or directory)
  - >-
    open() "/etc/nginx/html/favicon.ico" failed (2: No such file or directory)
  - >-
    open /etc/app/config.yaml: no such file or directory
causes:
  - id: container-mount-hides-nginx-conf
    title: 'open() "/etc/nginx/nginx.conf" failed (2: No such file or directory)'
    clues:
      - '"/etc/nginx/nginx.conf" failed (2'
    fix:
      en: >-
        Mount the ConfigMap at /etc/nginx/conf.d, where nginx reads server blocks from keys that end
        in .conf. To replace nginx.conf itself, mount that one file with subPath.
      ja: ConfigMap を /etc/nginx/conf.d にマウントします。nginx は .conf で終わるキーから server ブロックを読み込みます。nginx.conf 自体を置き換えるには、subPath でそのファイルだけをマウントします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: /etc/nginx/conf.d
    examples:
      - >-
        nginx: [emerg] open() "/etc/nginx/nginx.conf" failed (2: No such file or directory)
  - id: container-mount-hides-config
    title: 'java.nio.file.NoSuchFileException: …/jvm.options'
    patterns:
      - 'NoSuchFileException: /*/jvm.options'
      - 'Could not open configuration file /usr/local/apache2/conf/httpd.conf: No such file'
    summary:
      en: >-
        The application cannot find a configuration file from its image, likely because a volume is
        mounted over that directory.
      ja: アプリケーションがイメージ内の設定ファイルを見つけられません。そのディレクトリにボリュームがマウントされている可能性があります。
    fix:
      en: Mount each of your files separately with subPath. KEY is its key in the ConfigMap.
      ja: subPath でファイルを 1 つずつマウントします。KEY は ConfigMap のキーです。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: DIRECTORY/KEY
                  subPath: KEY
    risk:
      en: A file mounted with subPath receives no updates until the pod restarts.
      ja: subPath でマウントしたファイルには、Pod を再起動するまで更新が反映されません。
    examples:
      - >-
        Exception in thread "main" java.nio.file.NoSuchFileException: /etc/elasticsearch/jvm.options
      - >-
        httpd: Could not open configuration file /usr/local/apache2/conf/httpd.conf: No such file or
        directory
  - id: container-mount-hides-entrypoint
    title: 'exec: "…": stat …: no such file or directory'
    operation: start-container
    patterns:
      - 'exec: "/app/*: no such file or directory'
      - 'exec: "/usr/src/app/*: no such file or directory'
      - 'exec: "./*: no such file or directory'
    context:
      - 'Mounts: /app from'
      - ') /app from'
      - 'mountPath: /app name:'
      - 'mountPath: /app volumes:'
      - 'Mounts: /usr/src/app from'
      - ') /usr/src/app from'
      - 'mountPath: /usr/src/app name:'
      - 'mountPath: /usr/src/app volumes:'
    summary:
      en: >-
        The container cannot start, likely because a volume is mounted over the application's
        directory and hides its entrypoint.
      ja: コンテナを起動できません。アプリケーションのディレクトリにマウントしたボリュームが、エントリーポイントを隠している可能性があります。
    fix:
      en: >-
        Mount only the file that you need, with subPath. KEY is its key in the ConfigMap. Mount a
        data volume at a subdirectory instead.
      ja: subPath で必要なファイルだけをマウントします。KEY は ConfigMap のキーです。データ用のボリュームは、代わりにサブディレクトリにマウントします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          containers:
            - name: CONTAINER_NAME
              volumeMounts:
                - name: VOLUME_NAME
                  mountPath: DIRECTORY/KEY
                  subPath: KEY
    risk:
      en: A file mounted with subPath receives no updates until the pod restarts.
      ja: subPath でマウントしたファイルには、Pod を再起動するまで更新が反映されません。
    examples:
      - >-
        starting container process caused "exec: \"/usr/src/app/docker/entrypoint\": stat
        /usr/src/app/docker/entrypoint: no such file or directory": unknown Mounts: /usr/src/app
        from app (rw)
    near_misses:
      - >-
        exec: "/app/server": stat /app/server: no such file or directory Mounts: /app/data from data
        (rw)
