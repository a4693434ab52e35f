title:
  en: A single node
  ja: シングルノード
description:
  en: A cluster with one node, for tutorials that assume minikube or k3s. The StorageClasses `standard` (the default) and `local-path` keep their volumes in directories of the node. Look at them with `ssh node-a`.
  ja: ノードが 1 台のクラスターだ。minikube や k3s を前提とするチュートリアルに使える。StorageClass `standard` (デフォルト) と `local-path` は、ボリュームをノードのディレクトリに置く。`ssh node-a` で中を見てみよう。
scenario: single-node
