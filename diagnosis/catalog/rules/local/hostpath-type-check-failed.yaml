title: 'hostPath type check failed: … is not a directory'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'hostPath type check failed'
summary:
  en: The hostPath does not exist on the pod's node, or is not of the type that the volume declares.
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
    inside the node's VM or container. Use the path in the error (HOST_PATH).
  ja: Pod のノードで、エラーにあるパスを指定して実行します。minikube や kind では、ノードの VM またはコンテナの中で実行します。
fix:
  en: >-
    Create the directory in the error (HOST_PATH) on the pod's node. On minikube or kind, do so
    inside the node. If another node has the data, schedule the pod there instead.
  ja: Pod のノード(minikube や kind ではノードの内部)に、エラー中のディレクトリ(HOST_PATH)を作成します。データが別のノードにある場合は、代わりに Pod をそのノードに配置します。
  command: mkdir -p HOST_PATH
values:
  HOST_PATH: 'type check failed: * is not a'
risk:
  en: >-
    In a new directory, the application starts with no data. If the path held data, mount the
    original disk instead.
  ja: 新しいディレクトリでは、アプリケーションはデータのない状態で起動します。そのパスにデータがあった場合は、代わりに元のディスクをマウントしてください。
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
causes:
  - id: hostpath-file-missing
    clues:
      - 'is not a file'
      - 'is not a block device'
      - 'is not a character device'
    summary:
      en: >-
        The hostPath volume requires a file or device that the pod's node does not have at that
        path.
      ja: hostPath ボリュームに必要なファイルまたはデバイスが、Pod のノードのそのパスにありません。
    fix:
      en: >-
        Correct hostPath.path or hostPath.type, or schedule the pod on a node that has the file. If
        an earlier mount left an empty directory at the path, replace it with the file.
      ja: hostPath.path か hostPath.type を修正するか、ファイルがあるノードに Pod を配置します。以前のマウントでそのパスに空のディレクトリができている場合は、ファイルに置き換えます。
    examples:
      - >-
        MountVolume.SetUp failed for volume "config" : hostPath type check failed:
        /etc/app/config.yaml is not a file
  - id: hostpath-not-shared-with-docker-desktop
    clues:
      - 'docker-desktop'
    summary:
      en: >-
        The hostPath does not exist in Docker Desktop's VM, which sees only the folders that your
        computer shares with it.
      ja: Docker Desktop の VM に hostPath がありません。VM から見えるのは、コンピューターが共有しているフォルダーだけです。
    fix:
      en: >-
        Write the path as Docker Desktop's VM sees it. With WSL 2, the C: drive is at
        /run/desktop/mnt/host/c. On macOS, add the folder under File sharing in the settings.
      ja: >-
        Docker Desktop の VM から見たパスを指定します。WSL 2 では、C: ドライブは /run/desktop/mnt/host/c にあります。macOS では、設定の File sharing にフォルダーを追加します。
    examples:
      - >-
        Warning FailedMount kubelet, docker-desktop MountVolume.SetUp failed for volume "data" :
        hostPath type check failed: /mnt/c/data is not a directory
  - id: hostpath-bind-source-missing
    title: 'invalid mount config for type "bind": bind source path does not exist'
    operation: start-container
    patterns:
      - 'bind source path does not exist'
    fix:
      en: >-
        Let the kubelet create the directory. If another node has the data, schedule the pod there
        instead.
      ja: kubelet がディレクトリを作成するようにします。別のノードにデータがある場合は、代わりに Pod をそのノードにスケジュールします。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          volumes:
            - name: VOLUME_NAME
              hostPath:
                path: HOST_PATH
                type: DirectoryOrCreate
    risk:
      en: >-
        In a new directory, the application starts with no data. If the path held data, mount the
        original disk instead.
      ja: 新しいディレクトリでは、アプリケーションはデータのない状態で起動します。そのパスにデータがあった場合は、代わりに元のディスクをマウントしてください。
    examples:
      - >-
        Error: Error response from daemon: invalid mount config for type "bind": bind source path
        does not exist: /srv/data
