# The Go templates of `kubectl describe`, by kind, and their shared parts. A kind without one is
# described field by field. The functions are in functions.rs, and functions/layout.rs has the rules
# that keep these readable: `|` separates the columns, and a line that starts with a control action,
# `include` or `fields` prints only what that action does.
# Source: kubectl v1.34 `pkg/describe`. dev/lab/tests/cluster_playground compares the output for
# each kind with kubectl's.

# Parts of all kinds

name: |
  Name:|{{.metadata.name}}
  {{with .metadata.namespace}}Namespace:|{{.}}{{end}}

labels: |
  Labels:|{{lines .metadata.labels "="}}
  Annotations:|{{annotations .}}

metadata: |
  {{include "name" .}}
  {{include "labels" .}}

owner: |
  {{range .metadata.ownerReferences}}
  {{if .controller}}Controlled By:|{{.kind}}/{{.name}}{{end}}
  {{end}}

status: |-
  {{with .metadata.deletionTimestamp}}Terminating (lasts {{age .}}){{else}}{{.status.phase}}{{end}}

events: |
  {{with .}}
  Events:
    Type|Reason|Age|From|Message
    ----|------|----|----|-------
    {{range .}}
    {{.type}}|{{.reason}}|{{age .lastTimestamp}}{{if gt .count 1}} (x{{.count}} over {{age .firstTimestamp}}){{end}}|{{.source.component}}|{{.message}}
    {{end}}
  {{else}}
  Events:|<none>
  {{end}}

unstructured: |
  Name:|{{.metadata.name}}
  Namespace:|{{.metadata.namespace}}
  {{include "labels" .}}
  {{fields .}}

# Pods

Pod: |
  {{include "name" .}}
  Priority:|{{or .spec.priority 0}}
  {{with .spec.runtimeClassName}}Runtime Class Name:|{{.}}{{end}}
  {{with .spec.serviceAccountName}}Service Account:|{{.}}{{end}}
  Node:|{{with .spec.nodeName}}{{.}}/{{$.status.hostIP}}{{else}}<none>{{end}}
  {{with .status.startTime}}Start Time:|{{date .}}{{end}}
  {{include "labels" .}}
  {{if eq .status.phase "Succeeded" "Failed"}}
  Status:|{{.status.phase}}
  {{else}}
  Status:|{{include "status" .}}
  {{if .metadata.deletionTimestamp}}Termination Grace Period:|{{.metadata.deletionGracePeriodSeconds}}s{{end}}
  {{end}}
  {{with .status.reason}}Reason:|{{.}}{{end}}
  {{with .status.message}}Message:|{{.}}{{end}}
  {{include "seccomp" .spec}}
  IP:|{{.status.podIP}}
  IPs:{{if not .status.podIPs}}|<none>{{end}}
    {{range .status.podIPs}}IP:|{{.ip}}{{end}}
  {{include "owner" .}}
  {{with .spec.initContainers}}
  Init Containers:
    {{include "containers" (inPod . $)}}
  {{end}}
  Containers:
    {{include "containers" (inPod .spec.containers .)}}
  {{with .status.conditions}}
  Conditions:
    Type|Status
    {{range .}}{{.type}} |{{.status}}{{end}}
  {{end}}
  Volumes:{{if not .spec.volumes}}|<none>{{end}}
    {{range .spec.volumes}}
    {{.name}}:
      {{include "source" .}}
    {{end}}
  QoS Class:|{{.status.qosClass}}
  {{include "placement" .spec}}
  {{include "spread" .spec}}

template: |
  Pod Template:
    Labels:|{{lines .metadata.labels "="}}
    {{if .metadata.annotations}}Annotations:|{{annotations .}}{{end}}
    {{with .spec.serviceAccountName}}Service Account:|{{.}}{{end}}
    {{with .spec.initContainers}}
    Init Containers:
     {{range .}}
     {{.name}}:
      {{include "container" .}}
     {{end}}
    {{end}}
    Containers:
     {{range .spec.containers}}
     {{.name}}:
      {{include "container" .}}
     {{end}}
    Volumes:{{if not .spec.volumes}}|<none>{{end}}
     {{range .spec.volumes}}
     {{.name}}:
      {{include "source" .}}
     {{end}}
    {{include "spread" .spec}}
    {{include "placement" .spec}}

placement: |
  Node-Selectors:|{{lines .nodeSelector "="}}
  {{range $i, $it := sortBy .tolerations "key"}}
  {{first $i "Tolerations:"}}|{{.key}}{{with .value}}={{.}}{{end}}{{with .effect}}:{{.}}{{end}}{{if eq .operator "Exists"}}{{if or .key .effect}} {{end}}op=Exists{{end}}{{with print .tolerationSeconds}} for {{.}}s{{end}}
  {{else}}
  Tolerations:|<none>
  {{end}}

spread: |
  {{range $i, $it := sortBy .topologySpreadConstraints "topologyKey"}}
  {{first $i "Topology Spread Constraints:"}}|{{.topologyKey}}:{{.whenUnsatisfiable}} when max skew {{.maxSkew}} is exceeded{{with .labelSelector}} for selector {{selector .}}{{end}}
  {{end}}

seccomp: |
  {{with .securityContext.seccompProfile}}
  SeccompProfile:|{{.type}}
  {{with .localhostProfile}}LocalhostProfile:|{{.}}{{end}}
  {{end}}

containers: |
  {{range .}}
  {{.name}}:
    {{include "container" .}}
  {{end}}

container: |
  {{with .status}}Container ID:|{{.containerID}}{{end}}
  Image:|{{.image}}
  Port{{if gt (len .ports) 1}}s{{end}}:|{{range $i, $it := .ports}}{{if $i}}, {{end}}{{.containerPort}}{{include "protocol" .}}{{else}}<none>{{end}}
  Host Port{{if gt (len .ports) 1}}s{{end}}:|{{range $i, $it := .ports}}{{if $i}}, {{end}}{{or .hostPort 0}}{{include "protocol" .}}{{else}}<none>{{end}}
  {{include "seccomp" .}}
  {{if .command}}Command:{{end}}
    {{range .command}}
    {{include "text" .}}
    {{end}}
  {{if .args}}Args:{{end}}
    {{range .args}}
    {{include "text" .}}
    {{end}}
  {{with .status}}
  State:|{{include "state" .state}}
  {{with .lastState}}Last State:|{{include "state" .}}{{end}}
  Ready:|{{title .ready}}
  Restart Count:|{{.restartCount}}
  {{end}}
  {{if .resources.limits}}Limits:{{end}}
    {{include "amounts" .resources.limits}}
  {{if .resources.requests}}Requests:{{end}}
    {{include "amounts" .resources.requests}}
  {{with .livenessProbe}}Liveness:|{{include "probe" .}}{{end}}
  {{with .readinessProbe}}Readiness:|{{include "probe" .}}{{end}}
  {{with .startupProbe}}Startup:|{{include "probe" .}}{{end}}
  {{if .envFrom}}Environment Variables from:{{end}}
    {{range .envFrom}}
    {{$source := or .configMapRef .secretRef}}
    {{$source.name}}|{{if .secretRef}}Secret{{else}}ConfigMap{{end}}{{with .prefix}} with prefix '{{.}}'{{end}}|Optional: {{or $source.optional false}}
    {{end}}
  Environment:{{if not .env}}|<none>{{end}}
    {{range $variable := .env}}
    {{with .valueFrom.fieldRef}}{{$variable.name}}:|{{metadataField $.metadata .}} ({{.apiVersion}}:{{.fieldPath}}){{end}}
    {{with .valueFrom.resourceFieldRef}}{{$variable.name}}:|{{resourceField $ .}} ({{.resource}}){{end}}
    {{with .valueFrom.secretKeyRef}}{{$variable.name}}:|<set to the key '{{.key}}' in secret '{{.name}}'>|Optional: {{or .optional false}}{{end}}
    {{with .valueFrom.configMapKeyRef}}{{$variable.name}}:|<set to the key '{{.key}}' of config map '{{.name}}'>|Optional: {{or .optional false}}{{end}}
    {{if not .valueFrom}}{{.name}}:|{{inColumn .value}}{{end}}
    {{end}}
  Mounts:{{if not .volumeMounts}}|<none>{{end}}
    {{range sortBy .volumeMounts "mountPath"}}
    {{.mountPath}} from {{.name}} ({{if .readOnly}}ro{{else}}rw{{end}}{{with .subPath}},path="{{.}}"{{end}})
    {{end}}
  {{if .volumeDevices}}Devices:{{end}}
    {{range sortBy .volumeDevices "devicePath"}}{{.devicePath}} from {{.name}}{{end}}

protocol: /{{.protocol}}{{with .name}} ({{.}}){{end}}

text: |
  {{.}}

amounts: |
  {{range $name, $amount := .}}{{$name}}:|{{$amount}}{{end}}

probe: >-
  {{with .exec}}exec {{.command}}{{end}}{{with .httpGet}}http-get
  {{lower .scheme}}://{{.host}}:{{.port}}{{.path}}{{end}}{{with .tcpSocket}}tcp-socket
  {{.host}}:{{.port}}{{end}}{{with .grpc}}grpc <pod>:{{.port}} {{.service}}{{end}}
  delay={{or .initialDelaySeconds 0}}s timeout={{.timeoutSeconds}}s period={{.periodSeconds}}s
  #success={{.successThreshold}} #failure={{.failureThreshold}}

state: |-
  {{range $state, $details := .}}{{title $state}}{{with .reason}}
    Reason:|{{.}}{{end}}{{if eq $state "terminated"}}{{with .message}}
    Message:|{{.}}{{end}}
    Exit Code:|{{.exitCode}}{{end}}{{with .startedAt}}
    Started:|{{date .}}{{end}}{{with .finishedAt}}
    Finished:|{{date .}}{{end}}{{end}}

# Storage

# The volume source of a PV, or of a volume of a pod.
source: |
  {{with .awsElasticBlockStore}}
  Type:|AWSElasticBlockStore (a Persistent Disk resource in AWS)
  VolumeID:|{{.volumeID}}
  FSType:|{{.fsType}}
  Partition:|{{or .partition 0}}
  ReadOnly:|{{or .readOnly false}}
  {{end}}
  {{with .azureDisk}}
  Type:|AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)
  DiskName:|{{.diskName}}
  DiskURI:|{{.diskURI}}
  Kind:|{{.kind}}
  FSType:|{{.fsType}}
  CachingMode:|{{.cachingMode}}
  ReadOnly:|{{or .readOnly false}}
  {{end}}
  {{with .cinder}}
  Type:|Cinder (a Persistent Disk resource in OpenStack)
  VolumeID:|{{.volumeID}}
  FSType:|{{.fsType}}
  ReadOnly:|{{or .readOnly false}}
  SecretRef:|{{with .secretRef}}&SecretReference{Name:{{.name}},Namespace:{{.namespace}},}{{else}}nil{{end}}
  {{end}}
  {{with .configMap}}
  Type:|ConfigMap (a volume populated by a ConfigMap)
  Name:|{{.name}}
  Optional:|{{or .optional false}}
  {{end}}
  {{with .csi}}
  Type:|CSI (a Container Storage Interface (CSI) volume source)
  Driver:|{{.driver}}
  FSType:|{{.fsType}}
  VolumeHandle:|{{.volumeHandle}}
  ReadOnly:|{{or .readOnly false}}
  VolumeAttributes:|{{lines .volumeAttributes "="}}
  {{end}}
  {{with .downwardAPI}}
  Type:|DownwardAPI (a volume populated by information about the pod)
  Items:
    {{range .items}}{{or .fieldRef.fieldPath .resourceFieldRef.resource}} -> {{.path}}{{end}}
  {{end}}
  {{if print .emptyDir}}
  Type:|EmptyDir (a temporary directory that shares a pod's lifetime)
  Medium:|{{.emptyDir.medium}}
  SizeLimit:|{{or .emptyDir.sizeLimit "<unset>"}}
  {{end}}
  {{with .ephemeral}}
  Type:|EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)
  {{include "claim" .volumeClaimTemplate}}
  {{end}}
  {{with .gcePersistentDisk}}
  Type:|GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)
  PDName:|{{.pdName}}
  FSType:|{{.fsType}}
  Partition:|{{or .partition 0}}
  ReadOnly:|{{or .readOnly false}}
  {{end}}
  {{with .hostPath}}
  Type:|HostPath (bare host directory volume)
  Path:|{{.path}}
  HostPathType:|{{.type}}
  {{end}}
  {{with .local}}
  Type:|LocalVolume (a persistent volume backed by local storage on a node)
  Path:|{{.path}}
  {{end}}
  {{with .nfs}}
  Type:|NFS (an NFS mount that lasts the lifetime of a pod)
  Server:|{{.server}}
  Path:|{{.path}}
  ReadOnly:|{{or .readOnly false}}
  {{end}}
  {{with .persistentVolumeClaim}}
  Type:|PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
  ClaimName:|{{.claimName}}
  ReadOnly:|{{or .readOnly false}}
  {{end}}
  {{with .projected}}
  Type:|Projected (a volume that contains injected data from multiple sources)
  {{range .sources}}
  {{with .secret}}SecretName:|{{.name}}{{end}}
  {{with .configMap}}ConfigMapName:|{{.name}}{{end}}
  {{with or .secret .configMap}}Optional:|{{or .optional false}}{{end}}
  {{if .downwardAPI}}DownwardAPI:|true{{end}}
  {{with .serviceAccountToken}}TokenExpirationSeconds:|{{.expirationSeconds}}{{end}}
  {{end}}
  {{end}}
  {{with .secret}}
  Type:|Secret (a volume populated by a Secret)
  SecretName:|{{.secretName}}
  Optional:|{{or .optional false}}
  {{end}}

# A PVC or a PVC template. A template is recognized by its missing UID.
claim: |
  StorageClass:|{{className .}}
  {{if .metadata.uid}}Status:|{{include "status" .}}{{end}}
  Volume:|{{.spec.volumeName}}
  {{include "labels" .}}
  {{if .metadata.uid}}Finalizers:|{{or .metadata.finalizers "[]"}}{{end}}
  Capacity:|{{and .spec.volumeName (or .status.capacity.storage "0")}}
  Access Modes:|{{modes .status.accessModes}}
  VolumeMode:|{{.spec.volumeMode}}
  {{with .spec.dataSource}}
  DataSource:
    {{with .apiGroup}}APIGroup:|{{.}}{{end}}
    Kind:|{{.kind}}
    Name:|{{.name}}
  {{end}}

PersistentVolumeClaim: |
  {{include "name" .}}
  {{include "claim" .}}
  Used By:|{{lines (pods .)}}
  {{with .status.conditions}}
  Conditions:
    Type|Status|LastProbeTime|LastTransitionTime|Reason|Message
    ----|------|-----------------|------------------|------|-------
    {{range .}}{{.type}} |{{.status}} |{{date .lastProbeTime}} |{{date .lastTransitionTime}} |{{.reason}} |{{.message}}{{end}}
  {{end}}

PersistentVolume: |
  {{include "metadata" .}}
  Finalizers:|{{or .metadata.finalizers "[]"}}
  StorageClass:|{{className .}}
  Status:|{{include "status" .}}
  Claim:|{{with .spec.claimRef}}{{.namespace}}/{{.name}}{{end}}
  Reclaim Policy:|{{.spec.persistentVolumeReclaimPolicy}}
  Access Modes:|{{modes .spec.accessModes}}
  VolumeMode:|{{.spec.volumeMode}}
  Capacity:|{{.spec.capacity.storage}}
  Node Affinity:|{{if not .spec.nodeAffinity}}<none>{{end}}
    {{with .spec.nodeAffinity}}
    Required Terms:|
      {{range $i, $term := .required.nodeSelectorTerms}}Term {{$i}}:|{{include "term" .matchExpressions}}{{end}}
    {{end}}
  Message:|{{.status.message}}
  Source:
      {{include "source" .spec}}

term: |-
  {{range $i, $it := .}}{{if $i}}
  |{{end}}{{.key}} {{lower (or .operator "In")}}{{with .values}} [{{join . ", "}}]{{end}}{{else}}<none>{{end}}

StorageClass: |
  {{include "name" .}}
  IsDefaultClass:|{{if isDefault .}}Yes{{else}}No{{end}}
  Annotations:|{{list .metadata.annotations}}
  Provisioner:|{{.provisioner}}
  Parameters:|{{list .parameters}}
  AllowVolumeExpansion:|{{or (title .allowVolumeExpansion) "<unset>"}}
  MountOptions:{{if not .mountOptions}}|<none>{{end}}
    {{range .mountOptions}}{{.}}{{end}}
  ReclaimPolicy:|{{.reclaimPolicy}}
  VolumeBindingMode:|{{.volumeBindingMode}}
  {{if .allowedTopologies}}AllowedTopologies:|{{end}}
    {{range $i, $term := .allowedTopologies}}Term {{$i}}:|{{include "term" .matchLabelExpressions}}{{end}}

VolumeAttributesClass: |
  {{include "name" .}}
  Annotations:|{{list .metadata.annotations}}
  DriverName:|{{.driverName}}
  Parameters:|{{list .parameters}}

CSINode: |
  {{include "metadata" .}}
  CreationTimestamp:|{{date .metadata.creationTimestamp}}
  Spec:
    {{if .spec.drivers}}Drivers:{{end}}
      {{range .spec.drivers}}
      {{.name}}:
        Node ID:|{{.nodeID}}
        {{with .allocatable}}
        Allocatables:
          Count:|{{.count}}
        {{end}}
        {{with .topologyKeys}}Topology Keys:|{{.}}{{end}}
      {{end}}

Node: |
  {{include "name" .}}
  Roles:|{{nodeRoles .}}
  {{include "labels" .}}
  CreationTimestamp:|{{date .metadata.creationTimestamp}}
  {{range $i, $it := sortBy (sortBy .spec.taints "key") "effect"}}
  {{first $i "Taints:"}}|{{.key}}{{with .value}}={{.}}{{end}}:{{.effect}}
  {{else}}
  Taints:|<none>
  {{end}}
  Unschedulable:|{{or .spec.unschedulable false}}
  Conditions:
    Type|Status|LastHeartbeatTime|LastTransitionTime|Reason|Message
    ----|------|-----------------|------------------|------|-------
    {{range .status.conditions}}{{.type}} |{{.status}} |{{date .lastHeartbeatTime}} |{{date .lastTransitionTime}} |{{.reason}} |{{.message}}{{end}}
  Addresses:
    {{range .status.addresses}}{{.type}}:|{{.address}}{{end}}
  Capacity:
    {{include "amounts" .status.capacity}}
  Allocatable:
    {{include "amounts" .status.allocatable}}
  System Info:
    Kubelet Version:|{{.status.nodeInfo.kubeletVersion}}
  {{with allocation .metadata.name}}
  Non-terminated Pods:|({{len .pods}} in total)
    Namespace|Name|CPU Requests|CPU Limits|Memory Requests|Memory Limits|Age
    ---------|----|------------|----------|---------------|-------------|---
    {{range .pods}}
    {{.metadata.namespace}}|{{.metadata.name}}|{{.requests.cpu}}|{{.limits.cpu}}|{{.requests.memory}}|{{.limits.memory}}|{{age .metadata.creationTimestamp}}
    {{end}}
  Allocated resources:
    (Total limits may be over 100 percent, i.e., overcommitted.)
    Resource|Requests|Limits
    --------|--------|------
    cpu|{{.requests.cpu}}|{{.limits.cpu}}
    memory|{{.requests.memory}}|{{.limits.memory}}
    ephemeral-storage|{{index .requests "ephemeral-storage"}}|{{index .limits "ephemeral-storage"}}
  {{end}}

# Workloads

podsStatus: |
  Pods Status:|{{podsIn . "Running"}} Running / {{podsIn . "Pending"}} Waiting / {{podsIn . "Succeeded"}} Succeeded / {{podsIn . "Failed"}} Failed

conditions: |
  {{with .status.conditions}}
  Conditions:
    Type|Status|Reason
    ----|------|------
    {{range .}}{{.type}} |{{.status}}|{{.reason}}{{end}}
  {{end}}

replicaSets: |-
  {{range $i, $it := .}}{{if $i}}, {{end}}{{.metadata.name}} ({{or .status.replicas 0}}/{{.spec.replicas}} replicas created){{else}}<none>{{end}}

Deployment: |
  {{include "name" .}}
  CreationTimestamp:|{{date .metadata.creationTimestamp}}
  {{include "labels" .}}
  Selector:|{{selector .spec.selector}}
  Replicas:|{{.spec.replicas}} desired {{bar}} {{or .status.updatedReplicas 0}} updated {{bar}} {{or .status.replicas 0}} total {{bar}} {{or .status.availableReplicas 0}} available {{bar}} {{or .status.unavailableReplicas 0}} unavailable
  StrategyType:|{{.spec.strategy.type}}
  MinReadySeconds:|{{or .spec.minReadySeconds 0}}
  {{with .spec.strategy.rollingUpdate}}RollingUpdateStrategy:|{{.maxUnavailable}} max unavailable, {{.maxSurge}} max surge{{end}}
  {{include "template" .spec.template}}
  {{include "conditions" .}}
  {{$sets := replicaSets .}}
  {{if or $sets.old $sets.new}}
  OldReplicaSets:|{{include "replicaSets" $sets.old}}
  NewReplicaSet:|{{include "replicaSets" $sets.new}}
  {{end}}

ReplicaSet: |
  {{include "name" .}}
  Selector:|{{selector .spec.selector}}
  {{include "labels" .}}
  {{include "owner" .}}
  Replicas:|{{or .status.replicas 0}} current / {{.spec.replicas}} desired
  {{include "podsStatus" .}}
  {{include "template" .spec.template}}
  {{include "conditions" .}}

StatefulSet: |
  {{include "name" .}}
  CreationTimestamp:|{{date .metadata.creationTimestamp}}
  Selector:|{{selector .spec.selector}}
  {{include "labels" .}}
  Replicas:|{{.spec.replicas}} desired {{bar}} {{or .status.replicas 0}} total
  Update Strategy:|{{.spec.updateStrategy.type}}
    {{with .spec.updateStrategy.rollingUpdate}}Partition:|{{.partition}}{{end}}
  {{include "podsStatus" .}}
  {{include "template" .spec.template}}
  Volume Claims:{{if not .spec.volumeClaimTemplates}}|<none>{{end}}
    {{range .spec.volumeClaimTemplates}}
    Name:|{{.metadata.name}}
    StorageClass:|{{className .}}
    Labels:|{{lines .metadata.labels "="}}
    Annotations:|{{lines .metadata.annotations "="}}
    Capacity:|{{.spec.resources.requests.storage}}
    Access Modes:|{{.spec.accessModes}}
    {{end}}

DaemonSet: |
  {{include "name" .}}
  Selector:|{{selector .spec.selector}}
  Node-Selector:|{{list .spec.template.spec.nodeSelector}}
  {{include "labels" .}}
  Desired Number of Nodes Scheduled: {{or .status.desiredNumberScheduled 0}}
  Current Number of Nodes Scheduled: {{or .status.currentNumberScheduled 0}}
  Number of Nodes Scheduled with Up-to-date Pods: {{or .status.updatedNumberScheduled 0}}
  Number of Nodes Scheduled with Available Pods: {{or .status.numberAvailable 0}}
  Number of Nodes Misscheduled: {{or .status.numberMisscheduled 0}}
  {{include "podsStatus" .}}
  {{include "template" .spec.template}}

Job: |
  {{include "name" .}}
  Selector:|{{selector .spec.selector}}
  {{include "labels" .}}
  {{include "owner" .}}
  Parallelism:|{{.spec.parallelism}}
  Completions:|{{or (print .spec.completions) "<unset>"}}
  Completion Mode:|{{.spec.completionMode}}
  Suspend:|{{.spec.suspend}}
  Backoff Limit:|{{.spec.backoffLimit}}
  {{with print .spec.ttlSecondsAfterFinished}}TTL Seconds After Finished:|{{.}}{{end}}
  {{with .status.startTime}}Start Time:|{{date .}}{{end}}
  {{with .status.completionTime}}
  Completed At:|{{date .}}
  Duration:|{{age $.status.startTime .}}
  {{end}}
  {{with .spec.activeDeadlineSeconds}}Active Deadline Seconds:|{{.}}s{{end}}
  Pods Statuses:|{{or .status.active 0}} Active ({{or .status.ready 0}} Ready) / {{or .status.succeeded 0}} Succeeded / {{or .status.failed 0}} Failed
  {{include "template" .spec.template}}

CronJob: |
  {{include "metadata" .}}
  Schedule:|{{.spec.schedule}}
  Concurrency Policy:|{{.spec.concurrencyPolicy}}
  Suspend:|{{title .spec.suspend}}
  Successful Job History Limit:|{{.spec.successfulJobsHistoryLimit}}
  Failed Job History Limit:|{{.spec.failedJobsHistoryLimit}}
  Starting Deadline Seconds:|{{with print .spec.startingDeadlineSeconds}}{{.}}s{{else}}<unset>{{end}}
  Selector:|<unset>
  {{with .spec.jobTemplate.spec}}
  Parallelism:|{{or (print .parallelism) "<unset>"}}
  Completions:|{{or (print .completions) "<unset>"}}
  {{with .activeDeadlineSeconds}}Active Deadline Seconds:|{{.}}s{{end}}
  {{include "template" .template}}
  {{end}}
  Last Schedule Time:|{{with .status.lastScheduleTime}}{{date .}}{{else}}<unset>{{end}}
  Active Jobs:|{{range $i, $it := .status.active}}{{if $i}}, {{end}}{{.name}}{{else}}<none>{{end}}

PodDisruptionBudget: |
  {{include "name" .}}
  {{with print .spec.minAvailable}}Min available:|{{.}}{{end}}
  {{with print .spec.maxUnavailable}}Max unavailable:|{{.}}{{end}}
  Selector:|{{if print .spec.selector}}{{selector .spec.selector}}{{else}}<unset>{{end}}
  Status:
      Allowed disruptions:|{{.status.disruptionsAllowed}}
      Current:|{{.status.currentHealthy}}
      Desired:|{{.status.desiredHealthy}}
      Total:|{{.status.expectedPods}}

# Namespaces and their policies

Namespace: |
  {{include "metadata" .}}
  Status:|{{.status.phase}}

  {{with objects "ResourceQuota" .metadata.name}}
  Resource Quotas
    {{range .}}
    Name:|{{.metadata.name}}
    {{include "scopes" .}}
    Resource|Used|Hard
    --------|---|---
    {{include "usage" .}}
    {{end}}
  {{else}}
  No resource quota.
  {{end}}

  {{with objects "LimitRange" .metadata.name}}
  Resource Limits
   {{include "limitHeaders" .}}
   {{range .}}
   {{include "limits" .}}
   {{end}}
  {{else}}
  No LimitRange resource.
  {{end}}

ResourceQuota: |
  {{include "name" .}}
  {{include "scopes" .}}
  Resource|Used|Hard
  --------|----|----
  {{include "usage" .}}

scopes: |
  {{with .spec.scopes}}Scopes:|{{join (sortBy .) ", "}}{{end}}

usage: |
  {{range $name, $hard := .status.hard}}{{$name}}|{{or (index $.status.used $name) 0}}|{{$hard}}{{end}}

LimitRange: |
  {{include "name" .}}
  {{include "limitHeaders" .}}
  {{include "limits" .}}

limitHeaders: |
  Type|Resource|Min|Max|Default Request|Default Limit|Max Limit/Request Ratio
  ----|--------|---|---|---------------|-------------|-----------------------

limits: |
  {{range $it := .spec.limits}}
  {{range resourceNames .}}
  {{$it.type}}|{{.}}|{{or (index $it.min .) "-"}}|{{or (index $it.max .) "-"}}|{{or (index $it.defaultRequest .) "-"}}|{{or (index $it.default .) "-"}}|{{or (index $it.maxLimitRequestRatio .) "-"}}
  {{end}}
  {{end}}

# Services

Service: |
  {{include "metadata" .}}
  Selector:|{{list .spec.selector}}
  Type:|{{.spec.type}}
  {{with .spec.ipFamilyPolicy}}IP Family Policy:|{{.}}{{end}}
  IP Families:|{{list .spec.ipFamilies}}
  IP:|{{.spec.clusterIP}}
  IPs:|{{list .spec.clusterIPs}}
  {{with .spec.externalIPs}}External IPs:|{{list .}}{{end}}
  {{with .spec.loadBalancerIP}}Desired LoadBalancer IP:|{{.}}{{end}}
  {{with .spec.externalName}}External Name:|{{.}}{{end}}
  {{with .status.loadBalancer.ingress}}LoadBalancer Ingress:|{{list . "ip"}}{{end}}
  {{range .spec.ports}}
  Port:|{{or .name "<unset>"}}|{{.port}}/{{.protocol}}
  TargetPort:|{{.targetPort}}/{{.protocol}}
  {{if .nodePort}}NodePort:|{{or .name "<unset>"}}|{{.nodePort}}/{{.protocol}}{{end}}
  Endpoints:|{{readyEndpoints $ .name}}
  {{end}}
  Session Affinity:|{{.spec.sessionAffinity}}
  {{with .spec.externalTrafficPolicy}}External Traffic Policy:|{{.}}{{end}}
  {{with .spec.internalTrafficPolicy}}Internal Traffic Policy:|{{.}}{{end}}
  {{with .spec.healthCheckNodePort}}HealthCheck NodePort:|{{.}}{{end}}
  {{with .spec.loadBalancerSourceRanges}}LoadBalancer Source Ranges:|{{list .}}{{end}}
  {{with .spec.trafficDistribution}}Traffic Distribution:|{{.}}{{end}}

ports: |
  {{with .ports}}
  Ports:
    Name|Port|Protocol
    ----|----|--------
    {{range .}}{{or .name "<unset>"}}|{{.port}}|{{.protocol}}{{end}}
  {{end}}

Endpoints: |
  {{include "metadata" .}}
  Subsets:
  {{range .subsets}}
    Addresses:|{{list .addresses "ip"}}
    NotReadyAddresses:|{{list .notReadyAddresses "ip"}}
    {{include "ports" .}}

  {{end}}

EndpointSlice: |
  {{include "metadata" .}}
  AddressType:|{{.addressType}}
  {{include "ports" .}}
  {{if not .ports}}Ports: <unset>{{end}}
  Endpoints:{{if not .endpoints}} <none>{{end}}
    {{range .endpoints}}
    - Addresses:|{{list .addresses}}
      Conditions:
        Ready:|{{.conditions.ready}}
      Hostname:|{{or .hostname "<unset>"}}
      {{with .targetRef}}TargetRef:|{{.kind}}/{{.name}}{{end}}
      NodeName:|{{or .nodeName "<unset>"}}
      Zone:|{{or .zone "<unset>"}}
    {{end}}

# Configuration

ConfigMap: |
  {{include "metadata" .}}

  Data
  ====
  {{range $key, $value := .data}}
  {{$key}}:
  ----
  {{$value}}

  {{end}}

  BinaryData
  ====
  {{range $key, $value := .binaryData}}{{$key}}: {{decodedSize $value}} bytes{{end}}
  {{""}}

Secret: |
  {{include "metadata" .}}

  Type:|{{.type}}

  Data
  ====
  {{range $key, $value := .data}}{{$key}}:|{{decodedSize $value}} bytes{{end}}
