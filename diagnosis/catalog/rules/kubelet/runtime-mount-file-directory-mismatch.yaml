title: 'error mounting "…" to rootfs at "…": not a directory'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'to rootfs*not a directory'
  - 'Are you trying to mount a directory onto a file'
context:
  - 'kubelet'
  - 'volume-subpaths'
  - 'kubernetes.io~'
  - 'containerd task'
  - 'RunContainerError'
  - 'failed to start container'
summary:
  en: >-
    The container cannot start, likely because a volume mounts a directory onto a file, or a file
    onto a directory.
  ja: コンテナを起動できません。ボリュームがディレクトリをファイルの上に、またはファイルをディレクトリの上にマウントしている可能性があります。
explanation:
  en: >-
    A volume is a directory unless subPath selects a file. If subPath does not match a key in the
    ConfigMap or Secret, the kubelet creates a directory of that name. A missing hostPath file can
    also become a directory, and mounting a file inside another ConfigMap mount fails similarly.
  ja: subPath でファイルを選ばない限り、ボリュームはディレクトリです。subPath が ConfigMap や Secret のキーと一致しないと、kubelet はその名前のディレクトリを作成します。存在しない hostPath のファイルもディレクトリになることがあります。別の ConfigMap のマウント内にファイルをマウントした場合も同様に失敗します。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: >-
    Find the volumeMount for the path in the error, and compare its subPath with the volume's keys
    or files.
  ja: エラー中のパスの volumeMount を探し、subPath をボリュームのキーやファイルと比べます。
fix:
  en: >-
    To mount one file, set mountPath to the file's full path, and subPath to its exact key in the
    ConfigMap or Secret. For a hostPath, create the file and set type: File instead.
  ja: >-
    1 つのファイルをマウントするには、mountPath にファイルのフルパスを、subPath に ConfigMap や Secret のキーを正確に指定します。hostPath の場合は、代わりにファイルを作成して type: File を指定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: VOLUME_NAME
              mountPath: /DIRECTORY/FILE_NAME
              subPath: KEY
sources:
  - https://github.com/kubernetes/kubernetes/issues/61545
  - https://github.com/kubernetes/kubernetes/issues/62156
  - https://github.com/moby/moby/issues/27076
examples:
  - >-
    OCI runtime create failed: error mounting
    "/var/lib/kubelet/pods/d1d4/volume-subpaths/config/app/2" to rootfs at "/etc/app/app.conf": not
    a directory: unknown
near_misses:
  - >-
    open /etc/app/app.conf/extra: not a directory
