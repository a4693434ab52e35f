title: expansion from existing capacity … to requested capacity … failed
operation: expand
persistence: unknown
confidence: generic
patterns:
  - 'expansion from existing capacity * to requested capacity * failed'
  - 'invalid state * for controller volume expansion'
  - 'invalid state * for volume * node expansion'
summary:
  en: >-
    Longhorn did not finish the expansion, likely because the volume is in the wrong attachment
    state or a replica failed to expand.
  ja: Longhorn の拡張が完了しません。ボリュームのアタッチ状態が適切でないか、レプリカの拡張に失敗した可能性があります。
explanation:
  en: >-
    Longhorn expands every replica and then the filesystem. Expanding an attached volume requires
    Longhorn 1.4, or 1.10 with the V2 data engine. The expansion is retried after a timeout, but a
    failed replica or a Longhorn bug can leave it stuck.
  ja: Longhorn はすべてのレプリカを拡張してから、ファイルシステムを拡張します。アタッチ中の拡張には Longhorn 1.4(V2 データエンジンでは 1.10)が必要です。一度のタイムアウトは再試行されます。レプリカの障害や Longhorn のバグで、拡張が止まったままになることもあります。
confirm:
  command: >-
    kubectl get engines.longhorn.io -n longhorn-system -o yaml | grep -e ' name: ' -e lastExpansionError
  en: Check the volume's engine for a lastExpansionError, which gives the cause.
  ja: ボリュームのエンジンの lastExpansionError に原因が表示されます。
fix:
  en: >-
    Let failed replicas rebuild, and make sure that their disks have enough space. Then scale the
    workload to zero, wait until the volume has detached and expanded, and scale it up again. If the
    expansion is still stuck, upgrade to Longhorn's latest patch release.
  ja: 障害のあるレプリカの再構築を待ち、ディスクの空きを確認します。その後ワークロードを 0 にスケールし、ボリュームがデタッチされて拡張されてから戻します。止まったままなら、Longhorn を最新のパッチリリースにアップグレードします。
  by_hand: [stop-workload, start-workload]
risk:
  en: >-
    Scaling to zero stops the workload. Back up the volume first, and do not delete the PVC or its
    replicas.
  ja: 0 にスケールするとワークロードが停止します。先にボリュームをバックアップし、PVC とレプリカは残してください。
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/node_server.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.13.0/nodes-and-volumes/volumes/expansion.md
  - https://github.com/longhorn/longhorn/issues/5169
  - https://github.com/longhorn/longhorn/issues/13334
examples:
  - >-
    resize volume "pvc-1f0c" by resizer "driver.longhorn.io" failed: rpc error: code =
    DeadlineExceeded desc = volume pvc-1f0c expansion from existing capacity 26000490496 to
    requested capacity 27917287424 failed
near_misses:
  - >-
    External resizer is resizing volume pvc-1f0c
