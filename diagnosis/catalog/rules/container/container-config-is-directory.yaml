title: 'IsADirectoryError: [Errno 21] Is a directory'
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Is a directory: ''/*.yml'''
  - 'Is a directory: ''/*.yaml'''
  - 'Is a directory: ''/*.json'''
  - 'Is a directory: ''/*.conf'''
  - 'Is a directory: ''/*.toml'''
  - 'Is a directory: ''/*.ini'''
  - '.yml: is a directory'
  - '.yaml: is a directory'
  - '.json: is a directory'
  - '.conf: is a directory'
  - '.toml: is a directory'
  - '.ini: is a directory'
context:
  - 'configMap'
  - 'subPath'
  - 'mountPath'
  - 'volumeMounts'
  - 'kubectl'
  - 'CrashLoopBackOff'
  - '/config/'
  - '/etc/'
summary:
  en: >-
    A configuration file is a directory in the container, likely because its mount has no subPath or
    the subPath matches no key.
  ja: コンテナ内で設定ファイルがディレクトリになっています。マウントに subPath がないか、subPath がどのキーとも一致していない可能性があります。
explanation:
  en: >-
    Without subPath, a ConfigMap or Secret is mounted as a directory, whatever mountPath is called.
    If subPath names a file that the volume lacks, such as config.yaml instead of config.yml, the
    kubelet creates a directory. A missing hostPath file can also become one.
  ja: subPath がなければ、ConfigMap や Secret は mountPath の名前にかかわらずディレクトリとしてマウントされます。config.yml を config.yaml と書くなど、ボリュームにないファイルを subPath に指定すると、kubelet はディレクトリを作成します。存在しない hostPath のファイルもディレクトリになることがあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Compare the path= value under Mounts with the keys of the ConfigMap or Secret.
  ja: Mounts の path= の値を、ConfigMap や Secret のキーと比べます。
fix:
  en: Mount the file with subPath. KEY must be exactly the key in the ConfigMap or Secret.
  ja: subPath でファイルをマウントします。KEY は ConfigMap や Secret のキーと完全に一致させます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: VOLUME_NAME
              mountPath: FILE_PATH
              subPath: KEY
risk:
  en: A file mounted with subPath receives no updates until the pod restarts.
  ja: subPath でマウントしたファイルには、Pod を再起動するまで更新が反映されません。
sources:
  - https://github.com/onedr0p/home-ops/issues/4951
  - https://github.com/kubernetes/kubernetes/issues/62156
  - https://github.com/kubernetes/kubernetes/issues/46839
examples:
  - >-
    IsADirectoryError: [Errno 21] Is a directory: '/config/config.yml'
near_misses:
  - >-
    cat: /etc/ssl: Is a directory
