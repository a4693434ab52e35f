# The Go templates of `kubectl describe`, by kind, and their shared parts. A kind without one is
# described field by field. `|` separates the columns. The functions are in functions.rs.
# Source: kubectl v1.34 `pkg/describe`, abridged.

metadata: |
  Name:|{{.metadata.name}}
  {{with .metadata.namespace}}Namespace:|{{.}}
  {{end}}Labels:|{{lines .metadata.labels "="}}
  Annotations:|{{lines .metadata.annotations ": "}}

containers: |-
  {{range $c := .containers}}{{.name}}:
    Image:|{{.image}}
  {{with .command}}  Command:
  {{range .}}{{indent 4 .}}
  {{end}}{{end}}{{with .args}}  Args:
  {{range .}}{{indent 4 .}}
  {{end}}{{end}}{{range $.statuses}}{{if eq .name $c.name}}  State:|{{include "state" .state}}
  {{with .lastState}}  Last State:|{{include "state" .}}
  {{end}}  Ready:|{{title .ready}}
    Restart Count:|{{.restartCount}}
  {{end}}{{end}}{{with .resources.limits}}  Limits:
  {{indent 4 (include "amounts" .)}}
  {{end}}{{with .resources.requests}}  Requests:
  {{indent 4 (include "amounts" .)}}
  {{end}}{{with .livenessProbe}}  Liveness:|{{include "probe" .}}
  {{end}}{{with .readinessProbe}}  Readiness:|{{include "probe" .}}
  {{end}}{{with .startupProbe}}  Startup:|{{include "probe" .}}
  {{end}}{{with .envFrom}}  Environment Variables from:
  {{range .}}{{$source := or .configMapRef .secretRef}}    {{$source.name}}|{{if .secretRef}}Secret{{else}}ConfigMap{{end}}{{with .prefix}} with prefix '{{.}}'{{end}}|Optional: {{or $source.optional false}}
  {{end}}{{end}}  Environment:{{range .env}}
      {{.name}}:|{{if .valueFrom}}<set from {{range $source, $reference := .valueFrom}}{{$source}}{{end}}>{{else}}{{.value}}{{end}}{{else}}|<none>{{end}}
    Mounts:{{range .volumeMounts}}
      {{.mountPath}} from {{.name}} ({{if .readOnly}}ro{{else}}rw{{end}}{{with .subPath}},path="{{.}}"{{end}}){{else}}|<none>{{end}}
  {{with .volumeDevices}}  Devices:{{range .}}
      {{.devicePath}} from {{.name}}{{end}}
  {{end}}{{end}}

probe: >-
  {{with .exec}}exec {{.command}}{{end}}{{with .httpGet}}http-get
  {{if eq .scheme "HTTPS"}}https{{else}}http{{end}}://{{or .host ""}}:{{.port}}{{.path}}{{end}}{{with .tcpSocket}}tcp-socket
  {{or .host ""}}:{{.port}}{{end}}{{with .grpc}}grpc <pod>:{{.port}}{{end}}
  delay={{or .initialDelaySeconds 0}}s timeout={{.timeoutSeconds}}s period={{.periodSeconds}}s
  #success={{.successThreshold}} #failure={{.failureThreshold}}

amounts: |-
  {{range $name, $amount := .}}{{$name}}:|{{$amount}}
  {{end}}

state: |-
  {{range $state, $details := .}}{{title $state}}{{with .reason}}
      Reason:|{{.}}{{end}}{{if eq $state "terminated"}}{{with .message}}
      Message:|{{.}}{{end}}
      Exit Code:|{{.exitCode}}{{end}}{{end}}

volumes: |-
  Volumes:{{range .volumes}}
    {{.name}}:
  {{indent 4 (source .)}}{{else}}|<none>{{end}}
  Node-Selectors:|{{lines .nodeSelector "="}}

template: |-
  Pod Template:
    Labels:|{{lines .metadata.labels "="}}
  {{with .spec.initContainers}}  Init Containers:
  {{indent 3 (containers .)}}
  {{end}}  Containers:
  {{indent 3 (containers .spec.containers)}}
  {{indent 2 (include "volumes" .spec)}}

conditions: |-
  {{with .status.conditions}}Conditions:
    Type|Status|Reason|Message
    ----|------|------|-------
  {{range .}}  {{.type}}|{{.status}}|{{.reason}}|{{.message}}
  {{end}}{{end}}

owner: |-
  {{range .metadata.ownerReferences}}Controlled By:|{{.kind}}/{{.name}}
  {{end}}

Pod: |
  {{with .spec.runtimeClassName}}Runtime Class Name:|{{.}}
  {{end}}Node:|{{with .spec.nodeName}}{{.}}/{{$.status.hostIP}}{{else}}<none>{{end}}
  Status:|{{phase .}}
  {{with .status.reason}}Reason:|{{.}}
  Message:|{{$.status.message}}
  {{end}}IP:|{{.status.podIP}}
  {{include "owner" .}}{{with .spec.initContainers}}Init Containers:
  {{indent 2 (containers . $.status.initContainerStatuses)}}
  {{end}}Containers:
  {{indent 2 (containers .spec.containers .status.containerStatuses)}}
  {{with .status.conditions}}Conditions:
    Type|Status
  {{range .}}  {{.type}}|{{.status}}
  {{end}}{{end}}{{include "volumes" .spec}}

PersistentVolumeClaim: |
  StorageClass:|{{.spec.storageClassName}}
  Status:|{{phase .}}
  Volume:|{{.spec.volumeName}}
  Finalizers:|{{or .metadata.finalizers "[]"}}
  Capacity:|{{.status.capacity.storage}}
  Access Modes:|{{modes .status.accessModes}}
  VolumeMode:|{{.spec.volumeMode}}
  {{with .spec.dataSource}}DataSource:
  {{indent 2 (fields .)}}
  {{end}}Used By:|{{lines (pods .)}}
  {{include "conditions" .}}

PersistentVolume: |
  Finalizers:|{{or .metadata.finalizers "[]"}}
  StorageClass:|{{.spec.storageClassName}}
  Status:|{{phase .}}
  Claim:|{{with .spec.claimRef}}{{.namespace}}/{{.name}}{{end}}
  Reclaim Policy:|{{.spec.persistentVolumeReclaimPolicy}}
  Access Modes:|{{modes .spec.accessModes}}
  VolumeMode:|{{.spec.volumeMode}}
  Capacity:|{{.spec.capacity.storage}}
  Node Affinity:|{{with .spec.nodeAffinity}}
    Required Terms:|{{range $i, $term := .required.nodeSelectorTerms}}
      Term {{$i}}:{{range .matchExpressions}}|{{.key}} {{lower .operator}} [{{list .values}}]{{end}}{{end}}{{else}}<none>{{end}}
  Source:
  {{indent 4 (source .spec)}}

StorageClass: |
  IsDefaultClass:|{{if isDefault .}}Yes{{else}}No{{end}}
  Provisioner:|{{.provisioner}}
  Parameters:|{{list .parameters}}
  AllowVolumeExpansion:|{{or (title .allowVolumeExpansion) "<unset>"}}
  MountOptions:|{{lines .mountOptions}}
  ReclaimPolicy:|{{.reclaimPolicy}}
  VolumeBindingMode:|{{.volumeBindingMode}}

Node: |
  Roles:|{{nodeRoles .}}
  Taints:{{range .spec.taints}}|{{.key}}{{with .value}}={{.}}{{end}}:{{.effect}}
  {{else}}|<none>
  {{end}}Unschedulable:|{{or .spec.unschedulable false}}
  {{include "conditions" .}}Capacity:
  {{indent 2 (include "amounts" .status.capacity)}}
  Allocatable:
  {{indent 2 (include "amounts" .status.allocatable)}}
  {{with allocation .metadata.name}}Non-terminated Pods:|({{len .pods}} in total)
    Namespace|Name|CPU Requests|CPU Limits|Memory Requests|Memory Limits|Age
    ---------|----|------------|----------|---------------|-------------|---
  {{range .pods}}  {{.metadata.namespace}}|{{.metadata.name}}|{{.requests.cpu}}|{{.limits.cpu}}|{{.requests.memory}}|{{.limits.memory}}|{{age .metadata.creationTimestamp}}
  {{end}}Allocated resources:
    (Total limits may be over 100 percent, i.e., overcommitted.)
    Resource|Requests|Limits
    --------|--------|------
    cpu|{{.requests.cpu}}|{{.limits.cpu}}
    memory|{{.requests.memory}}|{{.limits.memory}}
    ephemeral-storage|{{index .requests "ephemeral-storage"}}|{{index .limits "ephemeral-storage"}}{{end}}

Deployment: |
  Selector:|{{list .spec.selector.matchLabels}}
  Replicas:|{{.spec.replicas}} desired {{bar}} {{or .status.updatedReplicas 0}} updated {{bar}} {{or .status.replicas 0}} total {{bar}} {{or .status.availableReplicas 0}} available
  StrategyType:|{{.spec.strategy.type}}
  {{with .spec.strategy.rollingUpdate}}RollingUpdateStrategy:|{{.maxUnavailable}} max unavailable, {{.maxSurge}} max surge
  {{end}}{{include "template" .spec.template}}
  {{include "conditions" .}}

StatefulSet: |
  Selector:|{{list .spec.selector.matchLabels}}
  Replicas:|{{.spec.replicas}} desired {{bar}} {{or .status.replicas 0}} total
  Update Strategy:|{{.spec.updateStrategy.type}}
  {{with .spec.updateStrategy.rollingUpdate}}  Partition:|{{.partition}}
  {{end}}{{include "template" .spec.template}}
  Volume Claims:{{range .spec.volumeClaimTemplates}}
    Name:|{{.metadata.name}}
    StorageClass:|{{.spec.storageClassName}}
    Capacity:|{{.spec.resources.requests.storage}}
    Access Modes:|{{.spec.accessModes}}{{else}}|<none>{{end}}

DaemonSet: |
  Selector:|{{list .spec.selector.matchLabels}}
  Node-Selector:|{{list .spec.template.spec.nodeSelector}}
  Desired Number of Nodes Scheduled: {{.status.desiredNumberScheduled}}
  Current Number of Nodes Scheduled: {{.status.currentNumberScheduled}}
  Number of Nodes Scheduled with Up-to-date Pods: {{.status.updatedNumberScheduled}}
  Number of Nodes Scheduled with Available Pods: {{.status.numberAvailable}}
  {{include "template" .spec.template}}

ReplicaSet: |
  Selector:|{{list .spec.selector.matchLabels}}
  {{include "owner" .}}Replicas:|{{or .status.replicas 0}} current / {{.spec.replicas}} desired
  {{include "template" .spec.template}}

CronJob: |
  Schedule:|{{.spec.schedule}}
  Concurrency Policy:|{{.spec.concurrencyPolicy}}
  Suspend:|{{title .spec.suspend}}
  Successful Job History Limit:|{{.spec.successfulJobsHistoryLimit}}
  Failed Job History Limit:|{{.spec.failedJobsHistoryLimit}}
  Starting Deadline Seconds:|{{with print .spec.startingDeadlineSeconds}}{{.}}s{{else}}<unset>{{end}}
  {{include "template" .spec.jobTemplate.spec.template}}
  Last Schedule Time:|{{or .status.lastScheduleTime "<unset>"}}
  Active Jobs:|{{list .status.active "name"}}

Job: |
  {{include "owner" .}}Parallelism:|{{.spec.parallelism}}
  Completions:|{{or .spec.completions "<unset>"}}
  Backoff Limit:|{{.spec.backoffLimit}}
  Pods Statuses:|{{or .status.active 0}} Active / {{or .status.succeeded 0}} Succeeded / {{or .status.failed 0}} Failed
  {{include "template" .spec.template}}

PodDisruptionBudget: |
  {{with print .spec.minAvailable}}Min available:|{{.}}{{else}}Max unavailable:|{{.spec.maxUnavailable}}{{end}}
  Selector:|{{list .spec.selector.matchLabels}}
  Status:
      Allowed disruptions:|{{.status.disruptionsAllowed}}
      Current:|{{.status.currentHealthy}}
      Desired:|{{.status.desiredHealthy}}
      Total:|{{.status.expectedPods}}

ResourceQuota: |-
  {{with .spec.scopes}}Scopes:|{{list .}}
  {{end}}Resource|Used|Hard
  --------|----|----
  {{range $name, $hard := .status.hard}}{{$name}}|{{or (index $.status.used $name) 0}}|{{$hard}}
  {{end}}

LimitRange: |-
  Type|Resource|Min|Max|Default Request|Default Limit|Max Limit/Request Ratio
  ----|--------|---|---|---------------|-------------|-----------------------
  {{range $it := .spec.limits}}{{range resourceNames .}}{{$it.type}}|{{.}}|{{or (index $it.min .) "-"}}|{{or (index $it.max .) "-"}}|{{or (index $it.defaultRequest .) "-"}}|{{or (index $it.default .) "-"}}|{{or (index $it.maxLimitRequestRatio .) "-"}}
  {{end}}{{end}}

Namespace: |
  Status:|{{phase .}}
  {{with objects "ResourceQuota" .metadata.name}}
  Resource Quotas
  {{range .}}  Name:|{{.metadata.name}}
  {{indent 2 (include "ResourceQuota" .)}}
  {{end}}{{end}}{{with objects "LimitRange" .metadata.name}}
  Resource Limits
  {{range .}}{{indent 1 (include "LimitRange" .)}}
  {{end}}{{end}}

Service: |
  Selector:|{{list .spec.selector}}
  Type:|{{.spec.type}}
  IP:|{{.spec.clusterIP}}
  {{range .spec.ports}}Port:|{{or .name "<unset>"}}  {{.port}}/{{.protocol}}
  TargetPort:|{{.targetPort}}/{{.protocol}}
  {{if .nodePort}}NodePort:|{{or .name "<unset>"}}  {{.nodePort}}/{{.protocol}}
  {{end}}{{end}}

ConfigMap: |

  Data
  ====
  {{range $key, $value := .data}}{{$key}}:
  ----
  {{$value}}

  {{end}}{{with .binaryData}}
  BinaryData
  ====
  {{range $key, $value := .}}{{$key}}: {{decodedSize $value}} bytes
  {{end}}{{end}}

Secret: |

  Type:|{{.type}}

  Data
  ====
  {{range $key, $value := .data}}{{$key}}:|{{decodedSize $value}} bytes
  {{end}}

events: |
  Events:{{with .}}
    Type|Reason|Age|From|Message
    ----|------|----|----|-------
  {{range .}}  {{.type}}|{{.reason}}|{{age .lastTimestamp}}{{if gt .count 1}} (x{{.count}} over {{age .firstTimestamp}}){{end}}|{{.source.component}}|{{.message}}
  {{end}}{{else}}|<none>{{end}}
