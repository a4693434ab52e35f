title: 'error mounting "…" to rootfs at "…": mkdir …: read-only file system'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'to rootfs*read-only file system'
context:
  - 'kubelet'
  - 'kubernetes.io~'
  - 'containerd task'
  - 'RunContainerError'
  - 'failed to start container'
summary:
  en: The container cannot start, likely because one mount is nested inside a read-only volume.
  ja: コンテナを起動できません。読み取り専用のボリュームの中に別のマウントが入れ子になっている可能性があります。
explanation:
  en: >-
    The runtime must create each mount point, which it cannot do inside a Secret, ConfigMap or other
    read-only mount. A volume at /run/secrets or /etc hides the paths for the service account token
    or /etc/hosts. Less often, the node's disk has become read-only.
  ja: ランタイムは各マウントポイントを作成しますが、Secret や ConfigMap などの読み取り専用のマウントの中には作成できません。/run/secrets や /etc にボリュームをマウントすると、サービスアカウントトークンや /etc/hosts のパスと衝突します。まれに、ノードのディスクが読み取り専用になっている場合もあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Under Mounts, look for a read-only mount at a parent of the path in the error. /var/run is
    usually a link to /run.
  ja: Mounts で、エラー中のパスの親にあたる読み取り専用のマウントを探します。/var/run は通常 /run へのリンクです。
fix:
  en: >-
    Move the outer volume to a directory of its own, such as /run/secrets/app instead of
    /run/secrets, and point the application there.
  ja: 外側のボリュームを専用のディレクトリ(/run/secrets ではなく /run/secrets/app など)に移し、アプリケーションがそこを参照するようにします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: VOLUME_NAME
              mountPath: /DIRECTORY/SUBDIRECTORY
sources:
  - https://github.com/acorn-io/runtime/issues/2382
  - https://github.com/openshift-qe/v3-testfiles/pull/1143
examples:
  - >-
    error mounting
    "/var/lib/kubelet/pods/327a/volumes/kubernetes.io~projected/kube-api-access-q897d" to rootfs at
    "/var/run/secrets/kubernetes.io/serviceaccount": mkdir
    /run/containerd/c853/rootfs/run/secrets/kubernetes.io: read-only file system: unknown
near_misses:
  - >-
    touch: /etc/app.conf: Read-only file system
