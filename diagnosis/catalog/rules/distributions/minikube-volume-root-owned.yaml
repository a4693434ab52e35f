title: 'mkdir: can''t create directory ''…'': Permission denied'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'mkdir: *create directory*Permission denied'
  - 'EACCES: permission denied, mkdir'
context:
  - 'minikube-m0'
summary:
  en: >-
    A non-root container cannot write to its minikube volume, likely because the host directory
    belongs to root.
  ja: root 以外のコンテナが minikube のボリュームに書き込めません。ホストのディレクトリが root の所有である可能性があります。
explanation:
  en: >-
    minikube's provisioner creates a writable directory only on the first node. On other nodes, the
    directory is owned by root with mode 755, and fsGroup does not apply to hostPath volumes.
  ja: minikube のプロビジョナーは、最初のノードにしか書き込み可能なディレクトリを作成しません。他のノードでは root 所有のモード 755 で作成され、hostPath ボリュームには fsGroup も適用されません。
confirm:
  command: ls -lR /tmp/hostpath-provisioner | head -n 30
  en: >-
    Connect to the pod's node with minikube ssh -n, and check the volume directory's permissions. A
    directory that only root can write to confirms the cause.
  ja: minikube ssh -n で Pod のノードに入って実行します。ボリュームのディレクトリに root しか書き込めなければ、これが原因です。
fix:
  en: >-
    Give the directory to the application's UID. For new volumes on several nodes, use Local Path
    Provisioner.
  ja: ディレクトリの所有者をアプリケーションの UID に変更します。複数ノードで使う新しいボリュームには Local Path Provisioner を使います。
  command: minikube ssh -n NODE_NAME -- sudo chown UID /tmp/hostpath-provisioner/NAMESPACE/PVC_NAME
sources:
  - https://github.com/kubernetes/minikube/issues/11765
  - https://github.com/kubernetes/minikube/issues/9305
  - https://github.com/kubernetes/minikube/issues/1990
examples:
  - >-
    minikube-m02 mkdir: can't create directory '/var/foo/bar': Permission denied
near_misses:
  - >-
    mkdir: can't create directory '/var/foo/bar': Permission denied
  - >-
    Provisioner: k8s.io/minikube-hostpath mkdir: can't create directory '/app/cache': Permission
    denied
