title: 'hostPath type check failed: /var/run/docker.sock is not a socket file'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'docker.sock is not a socket file'
  - 'containerd.sock is not a socket file'
  - 'dockershim.sock is not a socket file'
  - 'crio.sock is not a socket file'
  - 'hostPath type check failed: /var/lib/docker is not'
overrides:
  - hostpath-type-check-failed
  - hostpath-socket-missing
summary:
  en: >-
    The pod mounts a container runtime path that does not exist on the node, likely because the node
    uses a different runtime.
  ja: Pod がマウントするコンテナランタイムのパスがノードにありません。ノードが別のランタイムを使っている可能性があります。
explanation:
  en: >-
    Most nodes run containerd or CRI-O and have no Docker socket. k3s, RKE2, k0s and MicroK8s keep
    the containerd socket in their own directories. If a Docker-in-Docker pod is meant to provide
    the socket, that pod may not be running.
  ja: 多くのノードは containerd か CRI-O を使っており、Docker のソケットはありません。k3s、RKE2、k0s、MicroK8s は containerd のソケットを独自のディレクトリに置きます。Docker-in-Docker では、デーモンの Pod が動いていない場合もあります。
confirm:
  command: kubectl get nodes -o wide
  en: Compare the CONTAINER-RUNTIME column with the path in the error.
  ja: CONTAINER-RUNTIME 列をエラーのパスと比べます。
fix:
  en: >-
    Point the volume and the application at the node's runtime, usually containerd. On k3s and RKE2,
    use /run/k3s/containerd/containerd.sock. An application that needs Docker's API cannot use this
    socket.
  ja: ボリュームとアプリケーションが、ノードのランタイム(通常は containerd)を参照するようにします。k3s と RKE2 では /run/k3s/containerd/containerd.sock を使います。Docker の API が必要なアプリケーションは、このソケットを使えません。
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          hostPath:
            path: /run/containerd/containerd.sock
            type: Socket
values:
  VOLUME_NAME: 'failed for volume "*"'
risk:
  en: >-
    Giving a pod access to the runtime's socket is equivalent to giving it root access to the node.
  ja: ランタイムのソケットへのアクセスは、ノードの root 権限に相当します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/kind/issues/1002
  - https://github.com/argoproj/argo-workflows/issues/826
  - https://github.com/jupyterhub/mybinder.org-deploy/issues/3603
examples:
  - >-
    MountVolume.SetUp failed for volume "docker-sock" : hostPath type check failed:
    /var/run/docker.sock is not a socket file
near_misses:
  - >-
    hostPath type check failed: /mnt/data is not a directory
