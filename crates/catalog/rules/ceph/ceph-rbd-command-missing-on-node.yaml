operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'rbd: map failed executable file not found'
  - 'fail to check rbd image status with: (executable file not found'
  - 'rbd: map failed*"rbd": executable file not found'
  - 'fail to check rbd image status*"rbd": executable file not found'
  - 'MountVolume.*"rbd": executable file not found'
overrides:
  - ceph-rbd-command-missing
summary:
  en: >-
    The RBD volume cannot be mounted because the kubelet cannot find the rbd command on the node.
  ja: RBD ボリュームをマウントできません。kubelet がノードで rbd コマンドを見つけられません。
explanation:
  en: >-
    The in-tree RBD plugin runs the rbd command on the pod's node to map the image. Kubernetes 1.31
    removed this plugin. Its replacement, Ceph CSI, does not need the command on the node.
  ja: in-tree の RBD プラグインは、Pod のノードで rbd コマンドを実行してイメージをマップします。このプラグインは Kubernetes 1.31 で削除されました。後継の Ceph CSI では、ノードにこのコマンドは不要です。
confirm:
  command: command -v rbd
  en: >-
    On the pod's node, check whether rbd is installed. No output means that it is missing.
  ja: Pod のノードで、rbd がインストールされているかを確認します。何も出力されなければ、インストールされていません。
fix:
  en: >-
    Install the ceph-common package on every node. If the kubelet runs in a container, the package
    must be in that container's image.
  ja: すべてのノードに ceph-common パッケージをインストールする。kubelet がコンテナで動作している場合は、そのイメージにパッケージが必要です。
lesson: volumes
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/1069
  - https://github.com/rook/rook/issues/1694
examples:
  - >-
    MountVolume.WaitForAttach failed for volume "pvc-1f0c" : fail to check rbd image status with:
    (executable file not found in $PATH), rbd output: ()
near_misses:
  - >-
    Failed to provision volume with StorageClass "rbd-data": failed to create rbd image: executable
    file not found in $PATH, command output:
