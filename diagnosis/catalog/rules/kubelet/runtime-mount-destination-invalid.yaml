title: 'invalid specification: destination can''t be ''/'''
operation: start-container
persistence: permanent
confidence: certain
patterns:
  - 'invalid specification: destination can''t be ''/'''
  - 'is on the top of rootfs'
  - 'cannot be mounted because it is inside /proc'
  - 'cannot be mounted because it is located inside "/proc"'
summary:
  en: The container cannot start because a volume's mountPath is / or is inside /proc.
  ja: ボリュームの mountPath が / か /proc の中にあるため、コンテナを起動できません。
explanation:
  en: >-
    The container runtime refuses mounts that cover the root filesystem or most of /proc. A chart
    can produce / when a path value is empty.
  ja: コンテナランタイムは、ルートファイルシステムや /proc の大部分を覆うマウントを拒否します。チャートでは、パスの値が空だと / になることがあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Look under Mounts for / or a path in /proc.
  ja: Mounts に / や /proc 内のパスがないか確認します。
fix:
  en: >-
    Mount the volume in a directory of its own, such as /config or /host/proc. To place one file in
    /, give its full path as mountPath and use subPath.
  ja: ボリュームを /config や /host/proc などの専用のディレクトリにマウントします。/ にファイルを 1 つ置く場合は、mountPath にそのフルパスを指定して subPath を使います。
  by_hand: [change-pod-template]
risk:
  en: Changing the pod template restarts the pods.
  ja: Pod テンプレートを変更すると、Pod が再起動します。
sources:
  - https://github.com/opencontainers/runc/blob/76d9cf5da5683ff449ae967db58fa8c5927ca54b/libcontainer/rootfs_linux.go
  - https://github.com/shift/domain_exporter/issues/63
examples:
  - >-
    invalid volume specification:
    '/var/lib/kubelet/pods/4641/volumes/kubernetes.io~configmap/config:/:ro': invalid mount config
    for type "bind": invalid specification: destination can't be '/'
near_misses:
  - >-
    mounting "proc" to rootfs at "/proc" caused "permission denied"
