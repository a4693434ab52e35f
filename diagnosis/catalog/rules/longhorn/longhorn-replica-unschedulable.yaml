title: 'precheck new replica failed: insufficient storage'
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'unable to attach volume*: volume *not scheduled'
  - 'detached state with some un-schedulable replicas'
  - 'precheck new replica failed'
  - 'ReplicaSchedulingFailure'
  - 'replica scheduling failed'
  - 'longhorn.io/volume-scheduling-error: insufficient storage'
  - 'There''s no available disk for replica'
  - 'specified disk tag * does not exist'
  - 'specified node tag * does not exist'
  - 'is not schedulable for more replica'
  - 'Scheduling space condition failed'
  - 'available, but requires reserved*to schedule more replicas'
  - 'cannot be scheduled due to lack of nodes or disks'
summary:
  en: >-
    Longhorn cannot schedule a replica of the volume, likely because too few nodes have a disk with
    enough schedulable space.
  ja: Longhorn がボリュームのレプリカを配置できません。割り当て可能な容量が十分にあるディスクを持つノードが足りない可能性があります。
explanation:
  en: >-
    By default, each replica needs its own node, and the StorageClass requests three replicas. A
    disk qualifies only if the volume's full size fits after subtracting reserved and already
    scheduled space, and 25% of the disk stays free. Disabled scheduling, cordoned nodes and
    unmatched diskSelector or nodeSelector tags also exclude disks.
  ja: デフォルトでは各レプリカに別々のノードが必要で、StorageClass は 3 個を要求します。予約済みと割り当て済みの容量を除いてボリューム全体が収まり、空きが 25% 残るディスクだけが対象です。スケジューリングの無効化、ノードの cordon、diskSelector や nodeSelector のタグの不一致でも対象外になります。
confirm:
  command: kubectl describe volumes.longhorn.io PV_NAME -n longhorn-system
  en: >-
    Check the Scheduled condition for the reason, such as "insufficient storage", "disks are
    unavailable" or "tags not fulfilled".
  ja: Scheduled の Condition に、"insufficient storage"、"disks are unavailable"、"tags not fulfilled" などの理由が表示されます。
fix:
  en: >-
    Add or enlarge a Longhorn disk. If the disks are mostly empty but fully allocated, raise this
    percentage from its default of 100 instead.
  ja: Longhorn のディスクを追加または拡張します。割り当て済みでも実際にはほぼ空の場合は、代わりにこの割合をデフォルトの 100 から引き上げます。
  yaml: |
    # values.yaml
    defaultSettings:
      storageOverProvisioningPercentage: PERCENT
then:
  - en: >-
      If there are fewer storage nodes than replicas, lower the volume's replica count to
      NODE_COUNT, the number of nodes.
    ja: ストレージノードがレプリカより少ない場合は、ボリュームのレプリカ数をノード数 (NODE_COUNT) まで下げます。
    command: kubectl patch volumes.longhorn.io PV_NAME -n longhorn-system --type=merge -p '{"spec":{"numberOfReplicas":NODE_COUNT}}'
risk:
  en: >-
    With over-provisioning, a disk can fill up and its replicas can fail. Fewer replicas tolerate
    fewer failures.
  ja: オーバープロビジョニングでは、ディスクが満杯になり、レプリカが故障することがあります。レプリカを減らすと、耐えられる障害も減ります。
lesson: volumes
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-pvc-xxx-not-scheduled.md
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/nodes-and-volumes/nodes/scheduling.md
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/types/volumes.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/volume_controller.go
  - https://github.com/longhorn/longhorn/issues/7924
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/api/volume.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/node_controller.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/scheduler/replica_scheduler.go
  - https://github.com/longhorn/longhorn/issues/6037
  - https://github.com/longhorn/longhorn/issues/2463
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-01c3" : rpc error: code = Internal desc = Bad
    response statusCode [500]. Body: [message=unable to attach volume pvc-01c3 to worker-1: volume
    pvc-01c3 not scheduled, code=Server Error, detail=] from
    [http://longhorn-backend:9500/v1/volumes/pvc-01c3?action=attach]
  - >-
    volume pvc-01c3 is not ready for workloads: volume is currently in detached state with some
    un-schedulable replicas
  - >-
    precheck new replica failed: insufficient storage
  - >-
    There's no available disk for replica pvc-20ce-r-d1b8, size 32985348833280
  - >-
    the disk default-disk-7e31(/data/longhorn) on the node n1 has 15309209600 available, but
    requires reserved 22033659494, minimal 10% to schedule more replicas
  - >-
    unable to attach volume pvc-c206 to worker-1: volume pvc-c206 cannot be scheduled due to lack of
    nodes or disks satisfied the space requirement
near_misses:
  - >-
    skipping pod check since pod is not scheduled yet
