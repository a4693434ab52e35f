title: mount option "rshared" is not supported
operation: start-container
persistence: permanent
confidence: certain
patterns:
  - 'mount option "rshared" is not supported'
  - 'mount option "shared" is not supported'
  - 'must specify private or slave: "rshared"'
  - 'must specify private or slave: "shared"'
summary:
  en: gVisor cannot start the container because it does not support Bidirectional mount propagation.
  ja: gVisor は Bidirectional のマウント伝播に対応していないため、コンテナを起動できません。
explanation:
  en: >-
    Bidirectional propagation becomes the mount option rshared. runsc rejects it, because mounts
    made in the sandbox must not reach the host.
  ja: Bidirectional の伝播は、マウントオプション rshared に変換されます。サンドボックス内のマウントがホストに及ばないよう、runsc はこれを拒否します。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml | grep -e mountPropagation -e runtimeClassName
  en: Check whether the output shows Bidirectional and a gVisor RuntimeClass.
  ja: Bidirectional と gVisor の RuntimeClass が表示されます。
fix:
  en: >-
    Set mountPropagation to HostToContainer or remove it. Run a component that must create mounts on
    the host, such as a CSI node plugin, in a separate pod without gVisor.
  ja: mountPropagation を HostToContainer にするか、指定を外します。CSI ノードプラグインなど、ホストにマウントを作る必要があるコンポーネントは、gVisor を使わない別の Pod で動かします。
risk:
  en: >-
    Running a privileged pod outside gVisor gives it full access to the node. Do not run untrusted
    code in such a pod.
  ja: gVisor の外の特権 Pod はノード全体にアクセスできます。信頼できないコードを実行しないでください。
lesson: late-binding
sources:
  - https://github.com/google/gvisor/blob/3c5eee17dc45659fb86843531074f38e78e0cc35/runsc/specutils/fs.go
examples:
  - >-
    OCI runtime create failed: reading spec: mount option "rshared" is not supported
near_misses:
  - >-
    path "/var/lib/kubelet" is mounted on "/" but it is not a shared mount
