title: 'hostPath type check failed: ….sock is not a file'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'hostPath type check failed: *.sock is not a directory'
  - 'hostPath type check failed: *.sock is not a file'
overrides:
  - hostpath-type-check-failed
summary:
  en: >-
    The hostPath volume cannot be mounted, likely because the path is a Unix socket but
    hostPath.type is not Socket.
  ja: hostPath ボリュームをマウントできません。パスは Unix ソケットなのに、hostPath.type が Socket になっていない可能性があります。
explanation:
  en: >-
    The kubelet checks that the path has the declared type before mounting it, and a socket counts
    as neither a directory nor a file. The check also fails if the path does not exist on the node.
  ja: kubelet はマウントの前に、パスが宣言されたタイプかどうかを検査します。ソケットはディレクトリにもファイルにも該当しません。パスがノードに存在しない場合も検査は失敗します。
confirm:
  command: ls -ld HOST_PATH
  en: >-
    On the pod's node, check whether the path exists. A socket's mode starts with s. Use the path in
    the error (HOST_PATH).
  ja: Pod のノードで、エラーにあるパス(HOST_PATH)を指定して実行します。ソケットであれば、モードが s で始まります。
fix:
  en: Set the type to Socket. The volume name and the path are in the error.
  ja: type を Socket に設定します。ボリューム名とパスはエラーに示されています。
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          hostPath:
            path: HOST_PATH
            type: Socket
values:
  HOST_PATH: 'type check failed: * is not a'
  VOLUME_NAME: 'for volume "*"'
risk:
  en: Access to a node's socket can amount to root access to the node.
  ja: ノードのソケットへのアクセスは、ノードの root 権限に相当することがあります。
lesson: volumes
sources:
  - https://github.com/madhuakula/kubernetes-goat/issues/186
  - https://github.com/kubernetes-sigs/kind/issues/1002
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : hostPath type check failed: /var/run/docker.sock is
    not a file
near_misses:
  - >-
    hostPath type check failed: /mnt/data is not a directory
