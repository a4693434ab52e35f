# The kinds that the playground has. A kind without a controller is only stored, so it needs only
# an entry here, its schema, and its defaults and checks in validate/rules.txt.
# Fields are given as JSON pointers, in which `*` is any index.
# Source: the output of kubectl against Kubernetes 1.34.
#
# names     the plural, and then the short names
# isCustom  whether it is a custom resource, which takes no strategic merge patch
# needsGvisor  whether only a cluster with gVisor nodes has it
# verbs     which of create, update and delete are simulated. The default is all three
# podSpec   where the object has the spec of a pod
# updates   what a change at or below a field does. The longest matching field wins. If none
#           matches, the change is allowed
# columns   `HEADER=template`, where a template without braces is one template action, as if it
#           were in `{{ }}`. The default is a single AGE column
# wide      the additional columns of `-o wide`
#
# The templates are Go templates, with the functions of ../kubectl/functions.rs.

Pod:
  apiVersion: v1
  names: [pods, po]
  podSpec: /spec
  hasGeneration: true
  updates:
    /spec:
      forbidden: 'spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)'
    /spec/containers/*/image: allowed
    /spec/initContainers/*/image: allowed
    /spec/activeDeadlineSeconds: notSimulated
    /spec/tolerations: notSimulated
  columns: [READY=podReady ., STATUS=podStatus ., RESTARTS=podRestarts ., &age AGE=age .metadata.creationTimestamp]
  wide: [IP=list .status.podIP, NODE=list .spec.nodeName, 'NOMINATED NODE="<none>"', 'READINESS GATES="<none>"']

PersistentVolumeClaim:
  apiVersion: v1
  names: [persistentvolumeclaims, pvc]
  updates:
    /metadata/annotations/pv.kubernetes.io~1bind-completed: notSimulated
    /metadata/annotations/volume.kubernetes.io~1selected-node: notSimulated
    /spec:
      forbidden: &claim 'spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
    /spec/resources/requests/storage: allowed
    /spec/storageClassName: {forbiddenOnceSet: *claim}
    /spec/volumeName: {forbiddenOnceSet: *claim}
  columns:
    - &phase STATUS=phase .
    - VOLUME=.spec.volumeName
    - CAPACITY=and .spec.volumeName (or .status.capacity.storage "0")
    - ACCESS MODES=modes .status.accessModes
    - STORAGECLASS=className .
    - &attributes VOLUMEATTRIBUTESCLASS="<unset>"
    - *age
  wide: [VOLUMEMODE=.spec.volumeMode]

PersistentVolume:
  apiVersion: v1
  names: [persistentvolumes, pv]
  isClusterScoped: true
  updates:
    /spec/csi: &source
      forbidden: &fixed 'spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
    /spec/csi/controllerExpandSecretRef: {forbiddenOnceSet: *fixed}
    /spec/awsElasticBlockStore: *source
    /spec/azureDisk: *source
    /spec/cinder: *source
    /spec/gcePersistentDisk: *source
    /spec/hostPath: *source
    /spec/local: *source
    /spec/nfs: *source
    /spec/nodeAffinity: {forbiddenOnceSet: 'nodeAffinity: Invalid value: {}: field is immutable'}
    /spec/volumeMode: {forbidden: 'volumeMode: Invalid value: {}: field is immutable'}
  columns:
    - CAPACITY=.spec.capacity.storage
    - ACCESS MODES=modes .spec.accessModes
    - RECLAIM POLICY=.spec.persistentVolumeReclaimPolicy
    - *phase
    - 'CLAIM={{with .spec.claimRef}}{{.namespace}}/{{.name}}{{end}}'
    - STORAGECLASS=className .
    - *attributes
    - REASON=.status.reason
    - *age
  wide: [VOLUMEMODE=.spec.volumeMode]

StorageClass:
  apiVersion: storage.k8s.io/v1
  names: [storageclasses, sc]
  isClusterScoped: true
  updates:
    /allowedTopologies: notSimulated
    /parameters: {forbidden: 'parameters: Forbidden: updates to parameters are forbidden.'}
    /provisioner: {forbidden: 'provisioner: Forbidden: updates to provisioner are forbidden.'}
    /reclaimPolicy: {forbidden: 'reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.'}
    /volumeBindingMode: immutable
  columns:
    - PROVISIONER=.provisioner
    - RECLAIMPOLICY=.reclaimPolicy
    - VOLUMEBINDINGMODE=.volumeBindingMode
    - ALLOWVOLUMEEXPANSION=or .allowVolumeExpansion false
    - *age

VolumeAttachment:
  apiVersion: storage.k8s.io/v1
  names: [volumeattachments]
  isClusterScoped: true
  verbs: [delete]
  columns: [ATTACHER=.spec.attacher, PV=.spec.source.persistentVolumeName, NODE=.spec.nodeName, ATTACHED=.status.attached, *age]

VolumeAttributesClass:
  apiVersion: storage.k8s.io/v1
  names: [volumeattributesclasses, vac]
  isClusterScoped: true
  updates:
    /driverName: {forbidden: 'driverName: Forbidden: updates to driverName are forbidden.'}
    /parameters: {forbidden: 'parameters: Forbidden: updates to parameters are forbidden.'}
  columns: [DRIVERNAME=.driverName, *age]

VolumeSnapshot:
  apiVersion: snapshot.storage.k8s.io/v1
  names: [volumesnapshots, vs]
  isCustom: true
  hasGeneration: true
  updates: {/spec/source: immutable}
  columns:
    - &usable READYTOUSE=.status.readyToUse
    - SOURCEPVC=.spec.source.persistentVolumeClaimName
    - SOURCESNAPSHOTCONTENT=.spec.source.volumeSnapshotContentName
    - RESTORESIZE=.status.restoreSize
    - SNAPSHOTCLASS=.spec.volumeSnapshotClassName
    - SNAPSHOTCONTENT=.status.boundVolumeSnapshotContentName
    - CREATIONTIME=age .status.creationTime
    - *age

VolumeSnapshotClass:
  apiVersion: snapshot.storage.k8s.io/v1
  names: [volumesnapshotclasses, vsclass, vsclasses]
  isClusterScoped: true
  isCustom: true
  columns: [DRIVER=.driver, DELETIONPOLICY=.deletionPolicy, *age]

VolumeSnapshotContent:
  apiVersion: snapshot.storage.k8s.io/v1
  names: [volumesnapshotcontents, vsc, vscs]
  isClusterScoped: true
  isCustom: true
  updates: {/spec/source: immutable}
  columns:
    - *usable
    - RESTORESIZE=.status.restoreSize
    - DELETIONPOLICY=.spec.deletionPolicy
    - DRIVER=.spec.driver
    - VOLUMESNAPSHOTCLASS=.spec.volumeSnapshotClassName
    - VOLUMESNAPSHOT=.spec.volumeSnapshotRef.name
    - VOLUMESNAPSHOTNAMESPACE=.spec.volumeSnapshotRef.namespace
    - *age

Node:
  apiVersion: v1
  names: [nodes, 'no']
  isClusterScoped: true
  verbs: [update, delete]
  updates: {/spec: notSimulated, /spec/unschedulable: allowed}
  columns: [STATUS=nodeStatus ., ROLES=nodeRoles ., *age, VERSION=.status.nodeInfo.kubeletVersion]
  wide:
    - INTERNAL-IP=index .status.addresses 0 "address"
    - EXTERNAL-IP="<none>"
    - OS-IMAGE="<unknown>"
    - KERNEL-VERSION="<unknown>"
    - CONTAINER-RUNTIME="<unknown>"

CSINode:
  apiVersion: storage.k8s.io/v1
  names: [csinodes]
  isClusterScoped: true
  verbs: []
  columns: [DRIVERS=len .spec.drivers, *age]

CSIDriver:
  apiVersion: storage.k8s.io/v1
  names: [csidrivers]
  isClusterScoped: true
  updates:
    /spec/attachRequired: {forbidden: 'spec.attachedRequired: Invalid value: {}: field is immutable'}
    /spec/volumeLifecycleModes: immutable
  columns:
    - ATTACHREQUIRED=.spec.attachRequired
    - PODINFOONMOUNT=.spec.podInfoOnMount
    - STORAGECAPACITY=.spec.storageCapacity
    - MODES=list .spec.volumeLifecycleModes
    - *age

Deployment:
  apiVersion: apps/v1
  names: [deployments, deploy]
  podSpec: /spec/template/spec
  hasGeneration: true
  updates: {/spec/selector: immutable}
  columns:
    - &ready 'READY={{or .status.readyReplicas 0}}/{{.spec.replicas}}'
    - UP-TO-DATE=or .status.updatedReplicas 0
    - AVAILABLE=or .status.availableReplicas 0
    - *age
  wide: &wide
    - &containers CONTAINERS=list .spec.template.spec.containers "name"
    - &images IMAGES=list .spec.template.spec.containers "image"
    - SELECTOR=selector .spec.selector

StatefulSet:
  apiVersion: apps/v1
  names: [statefulsets, sts]
  podSpec: /spec/template/spec
  hasGeneration: true
  updates:
    /spec/podManagementPolicy: &set
      forbidden: "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
    /spec/selector: *set
    /spec/serviceName: *set
    /spec/volumeClaimTemplates: *set
  columns: [*ready, *age]
  wide: [*containers, *images]

DaemonSet:
  apiVersion: apps/v1
  names: [daemonsets, ds]
  podSpec: /spec/template/spec
  hasGeneration: true
  updates: {/spec/selector: immutable}
  columns:
    - DESIRED=or .status.desiredNumberScheduled 0
    - CURRENT=or .status.currentNumberScheduled 0
    - READY=or .status.numberReady 0
    - UP-TO-DATE=or .status.updatedNumberScheduled 0
    - AVAILABLE=or .status.numberAvailable 0
    - NODE SELECTOR=list .spec.template.spec.nodeSelector
    - *age
  wide: *wide

ReplicaSet:
  apiVersion: apps/v1
  names: [replicasets, rs]
  podSpec: /spec/template/spec
  hasGeneration: true
  updates: {/spec/selector: immutable}
  columns: [DESIRED=.spec.replicas, CURRENT=or .status.replicas 0, READY=or .status.readyReplicas 0, *age]
  wide: *wide

ControllerRevision:
  apiVersion: apps/v1
  names: [controllerrevisions]
  verbs: []
  columns:
    - 'CONTROLLER={{range .metadata.ownerReferences}}statefulset.apps/{{.name}}{{else}}<none>{{end}}'
    - REVISION=.revision
    - *age

Job:
  apiVersion: batch/v1
  names: [jobs]
  podSpec: /spec/template/spec
  hasGeneration: true
  updates:
    /spec/completionMode: immutable
    /spec/completions: immutable
    /spec/selector: immutable
    /spec/template: immutable
  columns:
    - STATUS=jobStatus .
    - 'COMPLETIONS={{or .status.succeeded 0}}/{{or .spec.completions 1}}{{if and (not .spec.completions) (ne .spec.parallelism 1)}} of {{.spec.parallelism}}{{end}}'
    - DURATION=age .status.startTime .status.completionTime
    - *age
  wide: *wide

CronJob:
  apiVersion: batch/v1
  names: [cronjobs, cj]
  podSpec: /spec/jobTemplate/spec/template/spec
  hasGeneration: true
  columns:
    - SCHEDULE=.spec.schedule
    - TIMEZONE=list .spec.timeZone
    - SUSPEND=title .spec.suspend
    - ACTIVE=len .status.active
    - LAST SCHEDULE=or (age .status.lastScheduleTime) "<none>"
    - *age
  wide:
    - CONTAINERS=list .spec.jobTemplate.spec.template.spec.containers "name"
    - IMAGES=list .spec.jobTemplate.spec.template.spec.containers "image"
    - SELECTOR="<none>"

PodDisruptionBudget:
  apiVersion: policy/v1
  names: [poddisruptionbudgets, pdb]
  hasGeneration: true
  columns:
    - MIN AVAILABLE=or (print .spec.minAvailable) "N/A"
    - MAX UNAVAILABLE=or (print .spec.maxUnavailable) "N/A"
    - ALLOWED DISRUPTIONS=.status.disruptionsAllowed
    - *age

ResourceQuota:
  apiVersion: v1
  names: [resourcequotas, quota]
  updates: {/spec/scopes: immutable}
  columns: [REQUEST=quotaUsage . false, LIMIT=quotaUsage . true, *age]

LimitRange:
  apiVersion: v1
  names: [limitranges, limits]
  columns: [CREATED AT=.metadata.creationTimestamp]

Namespace:
  apiVersion: v1
  names: [namespaces, ns]
  isClusterScoped: true
  updates: {/spec: notSimulated}
  columns: [*phase, *age]

Service:
  apiVersion: v1
  names: [services, svc]
  columns:
    - TYPE=.spec.type
    - CLUSTER-IP=list .spec.clusterIP
    - EXTERNAL-IP=or .spec.externalName (list .status.loadBalancer.ingress "ip")
    - 'PORT(S)={{range $i, $p := .spec.ports}}{{if $i}},{{end}}{{.port}}{{with .nodePort}}:{{.}}{{end}}/{{.protocol}}{{else}}<none>{{end}}'
    - *age
  wide: [SELECTOR=list .spec.selector]

Endpoints:
  apiVersion: v1
  names: [endpoints, ep]
  verbs: []
  columns: [ENDPOINTS=endpoints ., *age]

EndpointSlice:
  apiVersion: discovery.k8s.io/v1
  names: [endpointslices]
  verbs: []
  columns: [ADDRESSTYPE=.addressType, 'PORTS=or (and .ports (list .ports "port")) "<unset>"', ENDPOINTS=endpoints ., *age]

RuntimeClass:
  apiVersion: node.k8s.io/v1
  names: [runtimeclasses]
  isClusterScoped: true
  verbs: []
  columns: [HANDLER=.handler, *age]

# Agent Sandbox, in the version of GKE's guide, which release 1.0 has removed.
# Source: kubernetes-sigs/agent-sandbox.
Sandbox:
  apiVersion: agents.x-k8s.io/v1alpha1
  names: [sandboxes]
  isCustom: true
  needsGvisor: true
  hasGeneration: true
  podSpec: /spec/podTemplate/spec

SandboxTemplate:
  apiVersion: &agents extensions.agents.x-k8s.io/v1alpha1
  names: [sandboxtemplates]
  isCustom: true
  needsGvisor: true
  hasGeneration: true
  podSpec: /spec/podTemplate/spec

SandboxWarmPool:
  apiVersion: *agents
  names: [sandboxwarmpools, swp]
  isCustom: true
  needsGvisor: true
  hasGeneration: true
  columns: [READY=.status.readyReplicas, DESIRED=.spec.replicas, *age]

SandboxClaim:
  apiVersion: *agents
  names: [sandboxclaims]
  isCustom: true
  needsGvisor: true
  hasGeneration: true

ConfigMap:
  apiVersion: v1
  names: [configmaps, cm]
  columns: [DATA=count .data .binaryData, *age]

Secret:
  apiVersion: v1
  names: [secrets]
  updates: {/type: immutable}
  columns: [TYPE=.type, DATA=len .data, *age]

Event:
  apiVersion: v1
  names: [events, ev]
  verbs: [delete]
  columns:
    - LAST SEEN=age .lastTimestamp
    - TYPE=.type
    - REASON=.reason
    - 'OBJECT={{lower .involvedObject.kind}}/{{.involvedObject.name}}'
    - MESSAGE=firstLine .message

CustomResourceDefinition:
  apiVersion: apiextensions.k8s.io/v1
  names: [customresourcedefinitions, crd, crds]
  isClusterScoped: true
  verbs: []
  columns: [CREATED AT=.metadata.creationTimestamp]

ServiceAccount: {apiVersion: v1, names: [serviceaccounts, sa]}
Role: {apiVersion: &rbac rbac.authorization.k8s.io/v1, names: [roles]}
RoleBinding: {apiVersion: *rbac, names: [rolebindings], updates: &binding {/roleRef: {forbidden: 'roleRef: Invalid value: {}: cannot change roleRef'}}}
ClusterRole: {apiVersion: *rbac, names: [clusterroles], isClusterScoped: true}
ClusterRoleBinding: {apiVersion: *rbac, names: [clusterrolebindings], isClusterScoped: true, updates: *binding}
Ingress: {apiVersion: networking.k8s.io/v1, names: [ingresses, ing], hasGeneration: true}
Lease: {apiVersion: coordination.k8s.io/v1, names: [leases]}
