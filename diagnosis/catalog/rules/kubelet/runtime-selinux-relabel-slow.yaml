title: kubelet may be retrying requests that are timing out in CRI-O due to system load
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'timing out in CRI-O*stage container volume configuration'
  - 'error reserving ctr name*name is reserved'
  - 'failed to reserve container name*is reserved for'
context:
  - 'stage container volume configuration'
  - 'relabel'
summary:
  en: >-
    Creating the container times out, likely because the runtime is relabeling a volume with very
    many files for SELinux.
  ja: コンテナの作成がタイムアウトしています。ランタイムが、大量のファイルがあるボリュームの SELinux ラベルを付け直している可能性があります。
explanation:
  en: >-
    The runtime relabels every file before the container starts. The kubelet times out and retries,
    but the container name is still reserved by the first attempt. On nodes without SELinux, the
    cause is an overloaded node or a slow disk.
  ja: ランタイムは、コンテナの起動前にすべてのファイルのラベルを付け直します。kubelet はタイムアウトして再試行しますが、名前は最初の試行に予約されたままです。SELinux のないノードでは、ノードの過負荷かディスクの遅さが原因です。
confirm:
  command: getenforce
  en: >-
    On the node, check whether SELinux is enabled. Unless the command prints Disabled, check the
    volume's file count with df -i.
  ja: ノードで実行します。Disabled 以外なら、df -i でボリュームのファイル数を確認します。
fix:
  en: >-
    Let the relabeling finish. To avoid relabeling, use a ReadWriteOncePod PVC with a CSI driver
    that supports SELinux mounts, and set seLinuxOptions.level in the pod. On CRI-O, you can instead
    allow the annotation io.kubernetes.cri-o.TrySkipVolumeSELinuxLabel in the runtime's
    configuration and set it on the pod. As a last resort on CRI-O, set seLinuxOptions.type to
    spc_t.
  ja: ラベルの付け直しが終わるのを待ちます。回避するには、SELinux マウントに対応した CSI ドライバーで ReadWriteOncePod と seLinuxOptions.level を使います。CRI-O では、アノテーション io.kubernetes.cri-o.TrySkipVolumeSELinuxLabel を許可して設定するか、最後の手段として seLinuxOptions.type を spc_t にします。
risk:
  en: >-
    Setting the SELinux type to spc_t removes the container's SELinux confinement. Skipping
    relabeling can leave files inaccessible.
  ja: spc_t はコンテナの SELinux による制限をなくします。ラベルの付け直しを省くと、アクセスできないファイルが残ることがあります。
sources:
  - https://github.com/cri-o/cri-o/issues/7044
  - https://github.com/cri-o/ocicni/issues/114
  - https://github.com/containerd/containerd/issues/8882
  - https://github.com/cri-o/cri-o/blob/f954a17e505f8931e91004403b5f5eac71ab6085/server/utils.go
  - https://github.com/cri-o/cri-o/blob/f954a17e505f8931e91004403b5f5eac71ab6085/server/container_create_linux.go
examples:
  - >-
    Error: kubelet may be retrying requests that are timing out in CRI-O due to system load.
    Currently at stage container volume configuration: context deadline exceeded
near_misses:
  - >-
    error reserving ctr name k8s_calico-node_calico-node-s47rq for id 77d1: name is reserved
