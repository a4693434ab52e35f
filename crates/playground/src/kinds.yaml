# How the playground treats each kind. Fields are given as JSON pointers.
# Names, groups and scopes are in crates/parser/src/observed/values/kind.rs.
# Source: the output of kubectl against Kubernetes 1.34.
#
# verbs      the requests that are simulated, apart from reading
# required   the fields that an object must have
# defaults   the values of omitted fields
# simulated  the fields that are read from the simulator, apart from the status and the deletion
# updates    what a change at or below a field does. The longest match wins, `*` is any index, and a
#            field without a match is not simulated
# columns    `HEADER=template`, or only the header of a cell that the printer provides
# wide       the additional columns of `-o wide`
# describe   the template between the metadata and the events. `.cells` has the cells by header

Pod:
  verbs: [create, update, delete]
  simulated: [/spec/nodeName, /metadata/ownerReferences]
  updates:
    /metadata/annotations: allowed
    /spec:
      forbidden: 'spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)'
    /spec/containers/*/image: notSimulated
    /spec/initContainers/*/image: notSimulated
    /spec/tolerations: notSimulated
  columns: [READY, STATUS, RESTARTS, AGE]
  wide: [IP=<none>, NODE, NOMINATED NODE=<none>, READINESS GATES=<none>]
  describe: |
    Node: {.spec.nodeName}
    Status: {.cells.phase}
    {range .metadata.ownerReferences[*]}Controlled By: {.kind}/{.name}
    {end}Containers:{range .spec.containers[*]}
      {.name}:
        Image: {.image}
        Mounts: {.volumeMounts[*].mountPath}{end}
    Conditions:{range .status.conditions[*]}
      {.type}: {.status}{end}
    Volumes:{range .spec.volumes[*]}
      {.name}:
        ClaimName: {.persistentVolumeClaim.claimName}{end}
    Node-Selectors: {.spec.nodeSelector}

PersistentVolumeClaim:
  verbs: [create, update, delete]
  required: [/spec/accessModes, /spec/resources/requests/storage]
  defaults: {/spec/volumeMode: Filesystem}
  simulated:
    - /metadata/annotations/pv.kubernetes.io~1bind-completed
    - /metadata/annotations/volume.kubernetes.io~1selected-node
    - /metadata/finalizers
    - /spec/storageClassName
    - /spec/volumeName
  updates:
    /metadata/annotations: allowed
    /metadata/annotations/pv.kubernetes.io~1bind-completed: notSimulated
    /metadata/annotations/volume.kubernetes.io~1selected-node: notSimulated
    /metadata/labels: allowed
    /spec:
      forbidden: &claim 'spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
    /spec/resources/requests/storage: allowed
    /spec/storageClassName: {forbiddenOnceSet: *claim}
    /spec/volumeName: {forbiddenOnceSet: *claim}
  columns: [STATUS, VOLUME, CAPACITY, ACCESS MODES, STORAGECLASS, VOLUMEATTRIBUTESCLASS, AGE]
  wide: ['VOLUMEMODE={.spec.volumeMode}']
  describe: |
    StorageClass: {.cells.STORAGECLASS}
    Status: {.cells.STATUS}
    Volume: {.cells.VOLUME}
    Finalizers: [{.metadata.finalizers[*]}]
    Capacity: {.cells.CAPACITY}
    Access Modes: {.spec.accessModes[*]}
    VolumeMode: {.spec.volumeMode}
    Used By: {.cells.pods[*]}
    {range .status.conditions[*]}Conditions:
      {.type}: {.message}
    {end}

PersistentVolume:
  verbs: [create, update, delete]
  required: [/spec/accessModes]
  defaults:
    /metadata/finalizers: [kubernetes.io/pv-protection]
    /spec/persistentVolumeReclaimPolicy: Retain
    /spec/volumeMode: Filesystem
  simulated: [/spec/claimRef, /spec/capacity]
  updates:
    /metadata/annotations: allowed
    /spec/claimRef: allowed
    /spec/persistentVolumeReclaimPolicy: allowed
    /spec/csi: &source
      forbidden: 'spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
    /spec/hostPath: *source
    /spec/local: *source
    /spec/nfs: *source
    /spec/nodeAffinity: {forbiddenOnceSet: 'nodeAffinity: Invalid value: field is immutable'}
    /spec/volumeMode: {forbidden: 'volumeMode: Invalid value: field is immutable'}
  columns: [CAPACITY, ACCESS MODES, RECLAIM POLICY, STATUS, CLAIM, STORAGECLASS, VOLUMEATTRIBUTESCLASS=<unset>, REASON=, AGE]
  wide: ['VOLUMEMODE={.spec.volumeMode}']
  describe: |
    StorageClass: {.cells.STORAGECLASS}
    Status: {.cells.STATUS}
    Claim: {.cells.CLAIM}
    Reclaim Policy: {.spec.persistentVolumeReclaimPolicy}
    Access Modes: {.spec.accessModes[*]}
    VolumeMode: {.spec.volumeMode}
    Capacity: {.cells.CAPACITY}
    Node Affinity:{range .spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*]}
      {.key} {.operator} [{.values[*]}]{end}
    Source:{range .spec.csi}
      Driver: {.driver}
      VolumeHandle: {.volumeHandle}{end}{range .spec.nfs}
      Server: {.server}
      Path: {.path}{end}{range .spec.local}
      Path: {.path}{end}{range .spec.hostPath}
      Path: {.path}{end}

StorageClass:
  verbs: [create, update]
  defaults: {/reclaimPolicy: Delete, /volumeBindingMode: Immediate}
  updates:
    /metadata/annotations: allowed
    /metadata/labels: allowed
    /allowVolumeExpansion: allowed
    /mountOptions: allowed
    /parameters: {forbidden: 'parameters: Forbidden: updates to parameters are forbidden.'}
    /provisioner: {forbidden: 'provisioner: Forbidden: updates to provisioner are forbidden.'}
    /reclaimPolicy: {forbidden: 'reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.'}
    /volumeBindingMode: {forbidden: 'volumeBindingMode: Invalid value: field is immutable'}
  columns: ['PROVISIONER={.provisioner}', RECLAIMPOLICY, VOLUMEBINDINGMODE, ALLOWVOLUMEEXPANSION, AGE]
  describe: |
    Provisioner: {.provisioner}
    Parameters: {.parameters}
    AllowVolumeExpansion: {.cells.ALLOWVOLUMEEXPANSION}
    ReclaimPolicy: {.reclaimPolicy}
    VolumeBindingMode: {.volumeBindingMode}

VolumeAttachment:
  columns: [ATTACHER, PV, NODE, ATTACHED, AGE]
  describe: |
    Spec:
      Attacher: {.spec.attacher}
      Node Name: {.spec.nodeName}
      Persistent Volume Name: {.cells.PV}
    Status:
      Attached: {.status.attached}
      Attach Error: {.status.attachError.message}
      Detach Error: {.status.detachError.message}

Node:
  verbs: [update, delete]
  simulated: [/spec]
  updates: {/metadata/annotations: allowed, /spec/unschedulable: allowed}
  columns: [STATUS, ROLES, AGE, VERSION]
  wide: [INTERNAL-IP=<none>, EXTERNAL-IP=<none>, OS-IMAGE=<unknown>, KERNEL-VERSION=<unknown>, CONTAINER-RUNTIME=<unknown>]
  describe: |
    Taints:{range .spec.taints[*]}
      {.key}:{.effect}{end}
    Unschedulable: {or .spec.unschedulable "false"}
    Conditions:{range .status.conditions[*]}
      {.type}: {.status} ({.reason}){end}
    Non-terminated Pods: {.cells.pods[*]}

CSINode:
  columns: [AGE]
  describe: 'Drivers: {.spec.drivers[*].name}'

CSIDriver:
  columns: ['ATTACHREQUIRED={.spec.attachRequired}', AGE]
  describe: 'Attach Required: {.spec.attachRequired}'

Deployment:
  verbs: [create, update, delete]
  required: [/spec/selector]
  defaults: {/spec/replicas: 1, /spec/revisionHistoryLimit: 10, /spec/strategy/type: RollingUpdate}
  updates:
    /metadata/annotations: allowed
    /metadata/labels: allowed
    /spec: allowed
    /spec/selector: {forbidden: 'spec.selector: Invalid value: field is immutable'}
  columns:
    - &ready READY={.status.readyReplicas}/{.spec.replicas}
    - UP-TO-DATE={.status.updatedReplicas}
    - AVAILABLE={.status.availableReplicas}
    - AGE
  wide: &wide
    - &containers CONTAINERS={.spec.template.spec.containers[*].name}
    - &images IMAGES={.spec.template.spec.containers[*].image}
    - SELECTOR={.spec.selector.matchLabels}
  describe: &workload |
    Selector: {.spec.selector.matchLabels}
    Replicas: {.spec.replicas} desired | {.status.replicas} total | {.status.availableReplicas} available
    {range .spec.strategy}StrategyType: {.type}
    {end}{range .spec.strategy.rollingUpdate}RollingUpdateStrategy: {.maxUnavailable} max unavailable, {.maxSurge} max surge
    {end}{range .spec.updateStrategy}Update Strategy: {.type}
    {end}Pod Template:
      Labels: {.spec.template.metadata.labels}
      Containers:{range .spec.template.spec.containers[*]}
        {.name}:
          Image: {.image}{end}
      Volumes:{range .spec.template.spec.volumes[*]}
        {.name}:
          ClaimName: {.persistentVolumeClaim.claimName}{end}
      Node-Selectors: {.spec.template.spec.nodeSelector}
    {range .spec.volumeClaimTemplates[*]}Volume Claim:
      Name: {.metadata.name}
      StorageClass: {.spec.storageClassName}
      Capacity: {.spec.resources.requests.storage}
      Access Modes: [{.spec.accessModes[*]}]
    {end}

StatefulSet:
  verbs: [create, update, delete]
  required: [/spec/selector]
  defaults:
    /spec/persistentVolumeClaimRetentionPolicy/whenDeleted: Retain
    /spec/persistentVolumeClaimRetentionPolicy/whenScaled: Retain
    /spec/podManagementPolicy: OrderedReady
    /spec/replicas: 1
    /spec/revisionHistoryLimit: 10
    /spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
    /spec/updateStrategy/type: RollingUpdate
  updates:
    /metadata/annotations: allowed
    /metadata/labels: allowed
    /spec: allowed
    /spec/podManagementPolicy: &set
      forbidden: "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
    /spec/selector: *set
    /spec/serviceName: *set
    /spec/volumeClaimTemplates: *set
  columns: [*ready, AGE]
  wide: [*containers, *images]
  describe: *workload

ReplicaSet:
  columns: ['DESIRED={.spec.replicas}', 'CURRENT={.status.replicas}', 'READY={.status.readyReplicas}', AGE]
  wide: *wide
  describe: *workload

ControllerRevision:
  columns: ['CONTROLLER=statefulset.apps/{.metadata.ownerReferences[0].name}', 'REVISION={.revision}', AGE]
  describe: 'Revision: {.revision}'

PodDisruptionBudget:
  verbs: [create, update, delete]
  updates: &anything {'': allowed, /metadata/finalizers: notSimulated, /metadata/ownerReferences: notSimulated}
  columns:
    - MIN AVAILABLE={or .spec.minAvailable "N/A"}
    - MAX UNAVAILABLE={or .spec.maxUnavailable "N/A"}
    - ALLOWED DISRUPTIONS={.status.disruptionsAllowed}
    - AGE
  describe: |
    Min available: {.spec.minAvailable}
    Max unavailable: {.spec.maxUnavailable}
    Selector: {.spec.selector.matchLabels}
    Status:
      Allowed disruptions: {.status.disruptionsAllowed}
      Current: {.status.currentHealthy}
      Desired: {.status.desiredHealthy}

Namespace:
  verbs: [create, update, delete]
  updates: *anything
  columns: ['STATUS={.status.phase}', AGE]
  describe: 'Status: {.status.phase}'

Service:
  verbs: [create, update, delete]
  defaults: {/spec/type: ClusterIP}
  updates: *anything
  columns: ['TYPE={.spec.type}', 'CLUSTER-IP={.spec.clusterIP}', EXTERNAL-IP=<none>, 'PORT(S)={.spec.ports[*].port}', AGE]
  wide: ['SELECTOR={.spec.selector}']
  describe: 'Selector: {.spec.selector}'

ConfigMap:
  verbs: [create, update, delete]
  updates: *anything
  columns: [AGE]
  describe: 'Data: {.data}'

Secret:
  verbs: [create, update, delete]
  defaults: {/type: Opaque}
  updates: *anything
  columns: ['TYPE={.type}', AGE]
  describe: 'Type: {.type}'

Event:
  columns: [LAST SEEN, TYPE, REASON, OBJECT, 'MESSAGE={.message}']
  describe: 'Message: {.message}'
