title: is mounted on … but it is not a shared mount
operation: start-container
persistence: permanent
confidence: certain
patterns:
  - 'but it is not a shared mount'
  - 'but it is not a shared or slave mount'
summary:
  en: The container needs mount propagation, but the node's filesystem is not a shared mount.
  ja: コンテナにはマウント伝播が必要ですが、ノードのファイルシステムが shared マウントではありません。
explanation:
  en: >-
    CSI node plugins and node exporters use mountPropagation, which needs a shared mount on the
    node. systemd sets this up at boot, but WSL, Docker Desktop, Alpine and nodes that are
    containers (k3d, LXC) often do not.
  ja: CSI ノードプラグインや node exporter が使う mountPropagation には、ノード側の shared マウントが必要です。systemd は起動時にこれを設定しますが、WSL、Docker Desktop、Alpine、コンテナのノード(k3d、LXC)では設定されないことがよくあります。
confirm:
  command: findmnt -o TARGET,PROPAGATION -T HOST_PATH
  en: >-
    On the pod's node, check the mount's propagation. The value "private" confirms the cause.
    Use the path in the error (HOST_PATH).
  ja: Pod のノードで、エラーにあるパスを指定して実行します。private であれば、これが原因です。
fix:
  en: Run this on the node (for k3d, inside each node container), and repeat it at every boot.
  ja: ノード(k3d では各ノードコンテナの内部)で次のコマンドを実行します。起動のたびに実行が必要です。
  command: mount --make-rshared /
values:
  HOST_PATH: 'path "*" is mounted on'
risk:
  en: >-
    Making the node's root mount shared lets mounts made by privileged containers propagate to the
    node.
  ja: ノードのルートを共有マウントにすると、特権コンテナが行ったマウントがノードに伝播するようになります。
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/191
  - https://github.com/k3d-io/k3d/issues/1063
  - https://github.com/rancher-sandbox/rancher-desktop-wsl-distro/issues/1
  - https://github.com/prometheus/node_exporter/issues/2002
  - https://github.com/prometheus-community/helm-charts/issues/1726
examples:
  - >-
    Error: failed to generate container "e0fe" spec: failed to generate spec: path
    "/var/lib/kubelet/" is mounted on "/var/lib/kubelet" but it is not a shared mount
near_misses:
  - >-
    mountPropagation: Bidirectional
causes:
  - id: node-exporter-root-not-shared
    clues:
      - 'node-exporter'
    summary:
      en: >-
        node-exporter cannot mount the node's root filesystem because it is not a shared mount, as
        on Docker Desktop.
      ja: Docker Desktop などではノードのルートファイルシステムが共有マウントでないため、node-exporter がマウントできません。
    fix:
      en: >-
        Disable the mount. In kube-prometheus-stack, put these values under
        prometheus-node-exporter.
      ja: このマウントを無効にします。kube-prometheus-stack では、次の値を prometheus-node-exporter の下に置きます。
      yaml: |
        # values.yaml
        hostRootFsMount:
          enabled: false
    risk:
      en: node-exporter's metrics for the node's filesystems become incomplete.
      ja: ノードのファイルシステムに関する node-exporter のメトリクスが不完全になります。
    examples:
      - >-
        Error: failed to start container "node-exporter": Error response from daemon: path / is
        mounted on / but it is not a shared or slave mount
