title: 'rbd: map failed: (30) Read-only file system'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'rbd: map failed: (30) Read-only file system'
  - 'rbd: add failed: (30) Read-only file system'
summary:
  en: >-
    The RBD image cannot be mapped, likely because the node is a container in which /sys is
    read-only.
  ja: RBD イメージをマップできません。ノードがコンテナで、/sys が読み取り専用になっている可能性があります。
explanation:
  en: >-
    rbd maps an image by writing to /sys/bus/rbd. This fails on kind, on minikube with the Docker
    driver and in other containerized nodes. The image itself is not read-only.
  ja: rbd は /sys/bus/rbd に書き込んでイメージをマップします。kind、Docker ドライバーの minikube など、コンテナ化されたノードではこれに失敗します。イメージ自体が読み取り専用なのではありません。
confirm:
  command: findmnt /sys
  en: Inside the node, check how /sys is mounted. The options include ro if it is read-only.
  ja: ノード内で実行し、オプションに ro があることを確認します。
fix:
  en: >-
    Use nodes that are virtual or physical machines, such as minikube with a VM driver, or use a
    CephFS StorageClass.
  ja: VM ドライバーの minikube など、仮想マシンか物理マシンのノードを使うか、CephFS の StorageClass を使います。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/kind/issues/745
  - https://github.com/rook/rook/issues/9466
  - https://github.com/openshift/origin/issues/9904
examples:
  - >-
    rbd error output: rbd: sysfs write failed rbd: map failed: (30) Read-only file system
near_misses:
  - >-
    rbd: map failed: (5) Input/output error
