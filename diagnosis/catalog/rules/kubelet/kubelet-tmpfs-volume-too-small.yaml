title: 'write …/kubernetes.io~projected/…: no space left on device'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'write */volumes/kubernetes.io~projected/*no space left on device'
  - 'write */volumes/kubernetes.io~secret/*no space left on device'
  - 'write */volumes/kubernetes.io~downward-api/*no space left on device'
summary:
  en: >-
    The kubelet cannot write a Secret or projected volume, likely because the pod's memory limit is
    tiny, such as 512m instead of 512Mi.
  ja: Pod のメモリ制限が極端に小さい(512Mi のつもりで 512m など)ため、kubelet が Secret や projected ボリュームに書き込めない可能性があります。
explanation:
  en: >-
    These volumes are tmpfs mounts that are no larger than the pod's memory limit. The suffix m
    means thousandths of a byte, and a number without a suffix means bytes. Free space on the node's
    disk does not help.
  ja: これらのボリュームは tmpfs で、サイズの上限は Pod のメモリ制限です。接尾辞 m は 1000 分の 1 バイト、接尾辞のない数値はバイトを意味します。ノードのディスクに空きがあっても解消しません。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Under Limits, look for a memory value that ends in m or has no unit.
  ja: Limits で、m で終わるか単位のない memory の値を探します。
fix:
  en: Write the container's memory limit and request with Mi or Gi, such as 512Mi instead of 512m.
  ja: コンテナのメモリの制限と要求を、512m ではなく 512Mi のように Mi や Gi で指定します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          resources:
            limits:
              memory: SIZE
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/blob/02c799ad3d8fb3348c6563001641aba15a45cc7b/pkg/volume/emptydir/empty_dir.go
  - https://github.com/bitnami/charts/issues/31347
  - https://github.com/vllm-project/aibrix/issues/694
examples:
  - >-
    MountVolume.SetUp failed for volume "kube-api-access-4xwxg" : write
    /var/lib/kubelet/pods/a135/volumes/kubernetes.io~projected/kube-api-access-4xwxg/..2025_01_14/ca.crt:
    no space left on device
near_misses:
  - >-
    write /data/wal/0001: no space left on device
