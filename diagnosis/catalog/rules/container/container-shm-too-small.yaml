title: could not resize shared memory segment … No space left on device
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'could not resize shared memory segment*No space left on device'
  - 'insufficient shared memory (shm)'
  - 'workers are out of shared memory'
  - 'unable to write to file </torch_'
  - '/dev/shm/*No space left on device'
  - 'shm.h*No space left on device'
  - 'Error while creating shared memory segment /dev/shm/'
overrides:
  - container-volume-full
summary:
  en: >-
    The container ran out of shared memory, likely because /dev/shm has the default size of 64 MiB.
  ja: コンテナの共有メモリが不足しました。/dev/shm がデフォルトの 64 MiB のままの可能性があります。
explanation:
  en: >-
    Container runtimes give a pod a small /dev/shm. PostgreSQL parallel queries, PyTorch data
    loaders and NCCL need more. The error can say "No space left on device", but the PVC is not
    involved.
  ja: コンテナランタイムが Pod に割り当てる /dev/shm は小さく、PostgreSQL の並列クエリ、PyTorch のデータローダー、NCCL には足りません。「No space left on device」と表示されることがありますが、PVC は関係ありません。
confirm:
  command: df -h /dev/shm
  en: In the container, check the size of /dev/shm. The default is 64M.
  ja: コンテナ内で実行します。サイズが 64M ならデフォルトのままです。
fix:
  en: Mount a larger, memory-backed emptyDir at /dev/shm.
  ja: /dev/shm に、メモリ上のより大きな emptyDir をマウントします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: shm
              mountPath: /dev/shm
      volumes:
        - name: shm
          emptyDir:
            medium: Memory
            sizeLimit: SIZE
risk:
  en: The volume's contents count toward the container's memory limit, so raise that too.
  ja: このボリュームの内容はコンテナのメモリ制限に数えられるため、制限も引き上げてください。
sources:
  - https://github.com/timescale/helm-charts/pull/131
  - https://github.com/NVIDIA/nccl/issues/525
  - https://github.com/logicalclocks/hopsworks/issues/1557
examples:
  - >-
    ERROR: could not resize shared memory segment "/PostgreSQL.2140028439" to 8388608 bytes: No
    space left on device
  - >-
    ERROR: Unexpected bus error encountered in worker. This might be caused by insufficient shared
    memory (shm).
near_misses:
  - >-
    ERROR: out of shared memory HINT: You might need to increase max_locks_per_transaction.
