title: 'open …: read-only file system'
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - ': read-only file system'
  - '[Errno 30] read-only file system'
  - '(read-only file system)'
  - 'read-only file system (os error 30)'
  - '"read-only file system"'
  - '30 - read-only file system'
  - 'read-only file system @'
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
  - '/var/lib/containerd'
  - '/var/lib/docker'
  - 'error while creating mount source'
  - 'failed to mkdir'
  - 'EROFS ('
summary:
  en: >-
    A write failed, likely because readOnlyRootFilesystem, a ConfigMap or Secret volume, or a
    read-only mount covers the path.
  ja: 書き込みに失敗しました。readOnlyRootFilesystem、ConfigMap や Secret のボリューム、読み取り専用マウントのいずれかが原因の可能性があります。
explanation:
  en: >-
    With readOnlyRootFilesystem, only mounted volumes are writable. ConfigMap and Secret volumes are
    always read-only, and any volume can be mounted with readOnly. If the same path on a PVC was
    writable earlier, the kernel has probably remounted it read-only after I/O errors.
  ja: readOnlyRootFilesystem では、マウントしたボリュームにしか書き込めません。ConfigMap と Secret のボリュームは常に読み取り専用で、ほかのボリュームも readOnly でマウントできます。PVC 上の同じパスに以前は書き込めたのであれば、I/O エラーの後にカーネルが読み取り専用で再マウントしたと考えられます。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: >-
    Find the volumeMount that contains the path, and check its volume type and readOnly. If no mount
    contains the path, check readOnlyRootFilesystem.
  ja: パスを含む volumeMount を探し、ボリュームの種類と readOnly を確認します。該当するものがなければ、readOnlyRootFilesystem を確認します。
fix:
  en: >-
    Mount an emptyDir at the DIRECTORY that the application writes to, or a PVC if the files must
    persist. If a PVC is already there, check its readOnly setting and the node's kernel log
    instead.
  ja: アプリケーションが書き込む DIRECTORY に emptyDir(ファイルを残す場合は PVC)をマウントします。すでに PVC がある場合は、代わりに readOnly の設定とノードのカーネルログを確認します。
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
risk:
  en: An emptyDir hides the image's files in that directory, and is erased with the pod.
  ja: emptyDir はそのディレクトリにあるイメージのファイルを隠し、内容は Pod とともに消えます。
sources:
  - https://github.com/openobserve/openobserve-helm-chart/issues/54
  - https://github.com/codecentric/helm-charts/issues/497
  - https://github.com/democratic-csi/democratic-csi/issues/193
examples:
  - >-
    sed: couldn't open temporary file /opt/jboss/keycloak/bin/sedn6H64S: Read-only file system
  - >-
    open /data/app.db: read-only file system
near_misses:
  - >-
    sysctl: error setting key 'vm.max_map_count': Read-only file system
  - >-
    10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only
    file system?)
  - >-
    Running with a read-only file system, skipping the plugin installation
