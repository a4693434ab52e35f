operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'hostPath type check failed'
summary:
  en: >-
    The hostPath does not exist on the pod's node, or is not of the type that the volume declares.
  ja: hostPath が Pod のノードに存在しないか、ボリュームで宣言したタイプと異なります。
explanation:
  en: >-
    The kubelet checks the path on the node before mounting it. The path often exists only on
    another node. If the node is a VM or container, as in most local clusters, it sees only the
    folders that your computer shares with it. An earlier mount may also have created a directory
    where a file is expected.
  ja: kubelet はマウントの前に、ノード上のパスを検査します。パスが別のノードにしか存在しないことがよくあります。多くのローカルクラスターのようにノードが VM やコンテナの場合、ノードから見えるのは手元のコンピューターが共有したフォルダーだけです。以前のマウントで、ファイルがあるべき場所にディレクトリが作られた場合もあります。
confirm:
  command: ls -ld HOST_PATH
  en: >-
    On the pod's node, check the path's existence and type. On minikube or kind, run the command
    inside the node's VM or container. Replace HOST_PATH with the path in the error.
  ja: Pod のノードで、エラーにあるパスを指定して実行します。minikube や kind では、ノードの VM またはコンテナの中で実行します。
fix:
  en: >-
    Create the path on the node, correct hostPath.path or hostPath.type, or schedule the pod on a
    node that has the path. Set the type to DirectoryOrCreate only if an empty directory is
    acceptable. In a local cluster, share the folder using minikube mount or kind's extraMounts.
    On Docker Desktop with WSL 2, the C: drive is at /run/desktop/mnt/host/c.
  ja: ノードにパスを作成するか、hostPath.path や hostPath.type を修正するか、そのパスがあるノードに Pod をスケジュールする。ホストのフォルダーは、minikube mount や kind の extraMounts で共有します。WSL 2 の Docker Desktop では、C ドライブは /run/desktop/mnt/host/c にあります。DirectoryOrCreate は、空のディレクトリでよい場合にだけ使います。
risk:
  en: >-
    If you create a new directory, the application starts with no data. If the path held data, find
    or mount the original disk first.
  ja: パスにデータがあった場合は、先に元のディスクを探すかマウントしてください。新しいディレクトリでは、アプリケーションが空の状態で起動します。
lesson: volumes
sources:
  - https://github.com/docker/for-win/issues/13487
  - https://github.com/kubernetes-sigs/kind/issues/1002
  - https://github.com/goodrain/rainbond/issues/852
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : hostPath type check failed: /mnt/data is not a
    directory
near_misses:
  - >-
    Type: HostPath (bare host directory volume) HostPathType: Directory
