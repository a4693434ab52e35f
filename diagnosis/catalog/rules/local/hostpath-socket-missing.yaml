title: 'hostPath type check failed: … is not a socket file'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'hostPath type check failed: * is not a socket file'
overrides:
  - hostpath-type-check-failed
summary:
  en: The hostPath volume requires a Unix socket, but the pod's node has no socket at that path.
  ja: hostPath ボリュームには Unix ソケットが必要ですが、Pod のノードのそのパスにソケットがありません。
explanation:
  en: >-
    A socket is created by the service that listens on it. That service may not be running on the
    node, or may use another path. If the node is a VM or container, as on minikube and kind, it
    does not have your computer's sockets. An earlier mount may also have created a directory at the
    path.
  ja: ソケットは、そこで待ち受けるサービスが作成します。そのサービスがノードで動いていないか、別のパスを使っていることがあります。minikube や kind のようにノードが VM やコンテナの場合、手元のコンピューターのソケットはノードにありません。以前のマウントで、そのパスにディレクトリが作られた場合もあります。
confirm:
  command: ls -ld HOST_PATH
  en: >-
    On the pod's node, check whether the path exists. A socket's mode starts with s. Use the path in
    the error (HOST_PATH).
  ja: Pod のノードで、エラーにあるパス(HOST_PATH)を指定して実行します。ソケットであれば、モードが s で始まります。
fix:
  en: >-
    Start the service that provides the socket on the node, or set hostPath.path to the socket's
    actual location. If only some nodes run the service, schedule the pod on one of them.
  ja: ソケットを提供するサービスをノードで起動するか、hostPath.path をソケットの実際の場所に設定します。一部のノードだけでサービスが動いている場合は、Pod をそのノードにスケジュールします。
values:
  HOST_PATH: 'type check failed: * is not a socket file'
risk:
  en: >-
    If you give a pod access to a socket on the node, it can control the service behind that socket,
    which can amount to root access to the node.
  ja: ノードのソケットへのアクセスを Pod に与えると、Pod はそのサービスを操作できます。これはノードの root 権限に相当することがあります。
lesson: volumes
sources:
  - https://github.com/piraeusdatastore/piraeus-operator/issues/662
  - https://github.com/kubernetes-sigs/kind/issues/1002
examples:
  - >-
    MountVolume.SetUp failed for volume "agent" : hostPath type check failed: /run/agent/api.sock is
    not a socket file
near_misses:
  - >-
    hostPath type check failed: /mnt/data is not a directory
