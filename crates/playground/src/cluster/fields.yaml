# What the playground does with each field, by its type in ../store/schema.txt. A field that is in
# neither `actedOn` nor `refused` is stored and ignored, and the reader is told so once. Before
# these lists apply, ../store/validate/rules.txt refuses the few fields that it cannot validate.

# The allowlist. `field=a|b` covers only these values, items of a list, or keys of a map. The list
# also has the fields that a real cluster only stores, and the default values that match what the
# playground does.
actedOn:
  ObjectMeta: >-
    annotations creationTimestamp deletionGracePeriodSeconds deletionTimestamp finalizers
    generateName generation labels name namespace ownerReferences resourceVersion selfLink uid
  OwnerReference: blockOwnerDeletion controller name uid
  ObjectReference: name namespace resourceVersion uid
  LabelSelector: matchExpressions matchLabels
  LabelSelectorRequirement: key operator values

  # Pods
  PodSpec: >-
    activeDeadlineSeconds affinity automountServiceAccountToken containers dnsPolicy=ClusterFirst
    enableServiceLinks hostNetwork hostPID hostUsers=true hostname initContainers nodeName
    nodeSelector preemptionPolicy priority=0 restartPolicy runtimeClassName
    schedulerName=default-scheduler securityContext serviceAccount serviceAccountName
    shareProcessNamespace=false subdomain terminationGracePeriodSeconds tolerations
    topologySpreadConstraints volumes
  PodSecurityContext: fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser supplementalGroups
  Container: >-
    args command env envFrom image imagePullPolicy=Always|IfNotPresent lifecycle livenessProbe name ports
    readinessProbe resources restartPolicy securityContext startupProbe stdin
    terminationMessagePath=/dev/termination-log
    terminationMessagePolicy=File tty volumeDevices volumeMounts workingDir
  SecurityContext: privileged procMount=Default readOnlyRootFilesystem runAsGroup runAsNonRoot runAsUser
  ContainerPort: containerPort hostIP hostPort name protocol
  ResourceRequirements: limits requests
  Lifecycle: postStart preStop
  LifecycleHandler: exec
  ExecAction: command
  Probe: >-
    exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
    terminationGracePeriodSeconds timeoutSeconds
  HTTPGetAction: path port scheme
  TCPSocketAction: port
  EnvVar: name value valueFrom
  EnvVarSource: configMapKeyRef fieldRef resourceFieldRef secretKeyRef
  EnvFromSource: configMapRef prefix secretRef
  ConfigMapEnvSource: name optional
  SecretEnvSource: name optional
  ConfigMapKeySelector: key name optional
  SecretKeySelector: key name optional
  ObjectFieldSelector: fieldPath
  ResourceFieldSelector: containerName divisor resource

  # Scheduling
  Affinity: nodeAffinity podAffinity podAntiAffinity
  NodeAffinity: preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution
  PodAffinity: requiredDuringSchedulingIgnoredDuringExecution
  PodAntiAffinity: requiredDuringSchedulingIgnoredDuringExecution
  PodAffinityTerm: labelSelector matchLabelKeys mismatchLabelKeys namespaces topologyKey
  PreferredSchedulingTerm: preference weight
  NodeSelector: nodeSelectorTerms
  NodeSelectorTerm: matchExpressions matchFields
  NodeSelectorRequirement: key operator values
  Toleration: effect key operator tolerationSeconds value
  TopologySpreadConstraint: >-
    labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey
    whenUnsatisfiable=DoNotSchedule
  NodeSpec: taints unschedulable
  Taint: effect key timeAdded value

  # The volumes of pods
  VolumeMount: mountPath mountPropagation name readOnly recursiveReadOnly=Disabled subPath subPathExpr
  VolumeDevice: devicePath name
  Volume: configMap downwardAPI emptyDir ephemeral hostPath name nfs persistentVolumeClaim projected secret
  ConfigMapVolumeSource: defaultMode items name optional
  SecretVolumeSource: defaultMode items optional secretName
  DownwardAPIVolumeSource: defaultMode items
  DownwardAPIVolumeFile: fieldRef mode path resourceFieldRef
  KeyToPath: key mode path
  EmptyDirVolumeSource: medium=Memory sizeLimit
  EphemeralVolumeSource: volumeClaimTemplate
  HostPathVolumeSource: path type
  NFSVolumeSource: path readOnly server
  PersistentVolumeClaimVolumeSource: claimName readOnly
  ProjectedVolumeSource: defaultMode sources
  VolumeProjection: configMap downwardAPI secret serviceAccountToken
  ConfigMapProjection: items name optional
  SecretProjection: items name optional
  DownwardAPIProjection: items
  ServiceAccountTokenProjection: expirationSeconds=3600 path

  # Storage
  PersistentVolumeClaimSpec: accessModes dataSource dataSourceRef resources selector storageClassName volumeMode volumeName
  VolumeResourceRequirements: requests=storage
  TypedLocalObjectReference: apiGroup name
  TypedObjectReference: apiGroup name
  PersistentVolumeSpec: >-
    accessModes awsElasticBlockStore azureDisk capacity cinder claimRef csi gcePersistentDisk hostPath
    local mountOptions=ro|rw nfs nodeAffinity persistentVolumeReclaimPolicy
    storageClassName volumeMode
  VolumeNodeAffinity: required
  CSIPersistentVolumeSource: driver fsType readOnly volumeAttributes=ip|server|share|subDir|volume volumeHandle
  AWSElasticBlockStoreVolumeSource: fsType readOnly volumeID
  AzureDiskVolumeSource: cachingMode=ReadWrite diskName diskURI fsType readOnly
  CinderPersistentVolumeSource: fsType readOnly volumeID
  GCEPersistentDiskVolumeSource: fsType pdName readOnly
  LocalVolumeSource: path
  StorageClass: >-
    allowVolumeExpansion allowedTopologies mountOptions=ro|rw
    parameters=csi.storage.k8s.io/fstype|fsType|fstype provisioner reclaimPolicy volumeBindingMode
  TopologySelectorTerm: matchLabelExpressions
  TopologySelectorLabelRequirement: key values
  CSIDriverSpec: >-
    attachRequired fsGroupPolicy=ReadWriteOnceWithFSType podInfoOnMount=false requiresRepublish=false
    seLinuxMount=false storageCapacity=false volumeLifecycleModes=Persistent
  VolumeSnapshotClass: deletionPolicy driver
  VolumeSnapshotSpec: source volumeSnapshotClassName
  VolumeSnapshotSource: persistentVolumeClaimName volumeSnapshotContentName
  VolumeSnapshotContentSpec: deletionPolicy driver source volumeSnapshotClassName volumeSnapshotRef
  VolumeSnapshotContentSource: snapshotHandle volumeHandle

  # Workloads
  DeploymentSpec: minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy template
  DeploymentStrategy: rollingUpdate type
  RollingUpdateDeployment: maxSurge maxUnavailable
  ReplicaSetSpec: minReadySeconds replicas selector template
  StatefulSetSpec: >-
    minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas
    revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates
  StatefulSetOrdinals: start
  StatefulSetPersistentVolumeClaimRetentionPolicy: whenDeleted whenScaled
  StatefulSetUpdateStrategy: rollingUpdate type
  RollingUpdateStatefulSetStrategy: partition
  DaemonSetSpec: revisionHistoryLimit=10 selector template updateStrategy
  DaemonSetUpdateStrategy: rollingUpdate type
  RollingUpdateDaemonSet: maxSurge=0 maxUnavailable=1
  JobSpec: >-
    activeDeadlineSeconds backoffLimit completionMode=NonIndexed completions manualSelector=false
    parallelism podReplacementPolicy=TerminatingOrFailed selector suspend=false template
    ttlSecondsAfterFinished
  CronJobSpec: >-
    concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds
    successfulJobsHistoryLimit suspend timeZone=Etc/UTC|UTC
  PodDisruptionBudgetSpec: maxUnavailable minAvailable selector unhealthyPodEvictionPolicy
  SandboxSpec: podTemplate replicas
  SandboxTemplateSpec: networkPolicyManagement=Unmanaged podTemplate
  SandboxWarmPoolSpec: replicas sandboxTemplateRef
  SandboxClaimSpec: sandboxTemplateRef
  SandboxTemplateRef: name

  # Others
  ConfigMap: binaryData data immutable
  Secret: data immutable type
  NamespaceSpec: finalizers
  ResourceQuotaSpec: hard scopes=BestEffort|NotBestEffort|NotTerminating|Terminating
  LimitRangeSpec: limits
  LimitRangeItem: default defaultRequest max maxLimitRequestRatio min type
  ServiceSpec: >-
    allocateLoadBalancerNodePorts=true clusterIP clusterIPs externalTrafficPolicy=Cluster
    healthCheckNodePort internalTrafficPolicy=Cluster ipFamilies=IPv4 ipFamilyPolicy=SingleStack ports
    publishNotReadyAddresses selector sessionAffinity=None type
  ServicePort: name nodePort port protocol=TCP targetPort

# The fields that cannot be ignored, because they would change what happens to pods or volumes. A
# request that sets one is refused, unless the allowlist covers its value. `*` is every field.
refused:
  PodSpec: >-
    ephemeralContainers overhead priority priorityClassName readinessGates resourceClaims resources
    schedulerName schedulingGates
  ResourceRequirements: claims
  PodAffinityTerm: namespaceSelector
  Volume: '*'
  EmptyDirVolumeSource: medium
  PersistentVolumeClaimSpec: '*'
  PersistentVolumeSpec: >-
    azureFile cephfs fc flexVolume flocker glusterfs iscsi
    photonPersistentDisk portworxVolume quobyte rbd storageos volumeAttributesClassName
    vsphereVolume
  DaemonSetSpec: minReadySeconds
  RollingUpdateDaemonSet: '*'
  JobSpec: '*'
  ResourceQuotaSpec: '*'
  SandboxSpec: '*'
  SandboxTemplateSpec: envVarsInjectionPolicy networkPolicy volumeClaimTemplates
  SandboxWarmPoolSpec: '*'
  SandboxClaimSpec: '*'

# The annotations under kubernetes.io that the playground acts on, or that are only informational.
# Each entry is matched as a prefix.
annotations:
  - batch.kubernetes.io/cronjob-scheduled-timestamp
  - controller.kubernetes.io/pod-deletion-cost
  - cronjob.kubernetes.io/instantiate
  - deployment.kubernetes.io/
  - kubectl.kubernetes.io/
  - kubernetes.io/change-cause
  - kubernetes.io/config.mirror
  - kubernetes.io/description
  - kubernetes.io/limit-ranger
  - pv.kubernetes.io/
  - snapshot.storage.kubernetes.io/is-default-class
  - storageclass.beta.kubernetes.io/is-default-class
  - storageclass.kubernetes.io/is-default-class
  - volume.beta.kubernetes.io/storage-
  - volume.kubernetes.io/
  - volumes.kubernetes.io/controller-managed-attach-detach
