title: 'Error: stat …: no such file or directory'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'Error: stat /*no such file or directory'
  - 'CreateContainerConfigError: "stat /*no such file or directory'
context:
  - 'CreateContainerConfigError'
  - 'subPath'
  - 'hostPath'
  - 'kubelet'
  - 'pvc-'
  - '/default-storage/'
  - 'stat /mnt/'
  - 'stat /data'
  - 'stat /opt/'
  - 'stat /srv/'
unless:
  - '.kube/'
  - 'kubeconfig'
  - '.yaml:'
  - '.yml:'
  - '.json:'
  - '.conf:'
  - '.toml:'
  - '.sock:'
  - 'Dockerfile'
  - 'exec:'
  - 'OCI runtime'
  - 'rpc error:'
summary:
  en: >-
    The kubelet cannot set up a subPath, likely because the hostPath volume's directory does not
    exist on the pod's node.
  ja: kubelet が subPath を準備できません。hostPath ボリュームのディレクトリが Pod のノードに存在しない可能性があります。
explanation:
  en: >-
    The container runtime normally creates a missing hostPath directory, but with a subPath, the
    directory must already exist. It may exist only on another node, or on the computer that hosts a
    local cluster such as minikube. A kubelet that runs in a container sees only the paths mounted
    into it.
  ja: 通常、存在しない hostPath のディレクトリはコンテナランタイムが作成しますが、subPath を使う場合は事前に存在している必要があります。ディレクトリが別のノードや、minikube などのローカルクラスターを動かすコンピューターにしかないことがあります。コンテナ内で動く kubelet には、そこにマウントされたパスしか見えません。
confirm:
  command: ls -ld DIRECTORY
  en: >-
    Check whether the directory exists on the pod's node (on minikube, use minikube ssh). If it
    exists, the kubelet cannot see it. Use the path in the error (DIRECTORY).
  ja: Pod のノード(minikube ssh)で、エラーのパスを指定して実行します。存在する場合は、kubelet から見えていません。
fix:
  en: >-
    On the pod's node, create the directory in the error. If the kubelet runs in a container, also
    mount the path into that container (extra_binds on RKE).
  ja: Pod のノードで、エラーにあるディレクトリを作成します。kubelet がコンテナ内で動いている場合は、そのコンテナにもパスをマウントします(RKE では extra_binds)。
  command: sudo mkdir -p DIRECTORY
values:
  DIRECTORY: 'stat *: no such file or directory'
risk:
  en: >-
    Creating the directory gives the pod an empty volume. If you expect existing data, first look
    for it on other nodes and unmounted disks.
  ja: 新しいディレクトリは空です。データがあるはずなら、先にほかのノードや未マウントのディスクを探してください。
sources:
  - https://github.com/kubernetes/minikube/issues/4634
  - https://github.com/k3d-io/k3d/issues/765
  - https://github.com/canonical/microk8s/issues/1380
  - https://github.com/kubevirt/hostpath-provisioner/issues/51
  - https://github.com/rancher/rancher/issues/14836
examples:
  - >-
    Error: stat /opt/my-path/: no such file or directory
  - >-
    Error: stat /data/app: no such file or directory
  - >-
    failed to "StartContainer" for "mysql" with CreateContainerConfigError: "stat
    /var/hpvolumes/pvc-bdfb2e0e: no such file or directory"
near_misses:
  - >-
    Error: stat /home/user/build/: no such file or directory
  - >-
    error: stat /home/user/.kube/config: no such file or directory
  - >-
    Error: stat /data/values.yaml: no such file or directory
  - >-
    Error: stat /home/user/project: no such file or directory
