apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    generation: 1
    name: db
    namespace: seed-20136
    uid: f351f3ef-4c50-4b42-8d92-a075976a0488
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: db
    serviceName: db
    template:
      metadata:
        labels:
          app: db
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: db
              topologyKey: kubernetes.io/hostname
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app: db
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: disk-keep
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentReplicas: 1
    currentRevision: db-596dd958
    observedGeneration: 1
    replicas: 2
    updateRevision: db-596dd958
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    generation: 1
    name: web
    namespace: seed-20136
    uid: c4f2ac27-abdd-4afa-bb33-d25c4115675e
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    serviceName: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app: web
          maxSkew: 2
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: web-6d57b65d9f
    observedGeneration: 1
    readyReplicas: 1
    replicas: 2
    updateRevision: web-6d57b65d9f
    updatedReplicas: 1
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: db
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    app: db
                topologyKey: kubernetes.io/hostname
          containers:
          - image: app:1
            imagePullPolicy: IfNotPresent
            name: app
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app: db
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
  kind: ControllerRevision
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    labels:
      app: db
      controller.kubernetes.io/hash: 596dd958
    name: db-596dd958
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: f351f3ef-4c50-4b42-8d92-a075976a0488
    uid: 6de787ae-a831-4448-9b3a-b299a59b36ac
  revision: 1
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: web
        spec:
          containers:
          - image: app:1
            imagePullPolicy: IfNotPresent
            name: app
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app: web
            maxSkew: 2
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
  kind: ControllerRevision
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    labels:
      app: web
      controller.kubernetes.io/hash: 6d57b65d9f
    name: web-6d57b65d9f
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: c4f2ac27-abdd-4afa-bb33-d25c4115675e
    uid: 68aed735-4893-4e5c-834b-8a26e8ffd7d5
  revision: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    deletionGracePeriodSeconds: 30
    deletionTimestamp: '2026-12-25T19:47:55Z'
    generateName: db-
    generation: 2
    labels:
      app: db
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: db-596dd958
      statefulset.kubernetes.io/pod-name: db-0
    name: db-0
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: f351f3ef-4c50-4b42-8d92-a075976a0488
    uid: 3f92e1ad-e0e1-4754-a91f-3308b4e803e2
  spec:
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: db
          topologyKey: kubernetes.io/hostname
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: db-0
    nodeName: node-20136c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: db
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 1
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 1
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: db
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-db-0
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:13Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:24Z'
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:13Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:12Z'
      status: 'True'
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:25Z'
      message: 'Taint manager: deleting due to NoExecute taint'
      observedGeneration: 1
      reason: DeletionByTaintManager
      status: 'True'
      type: DisruptionTarget
    containerStatuses:
    - image: app:1
      imageID: ''
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T19:47:13Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-25T19:47:12Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T19:47:13Z'
    generateName: db-
    generation: 1
    labels:
      app: db
      apps.kubernetes.io/pod-index: '1'
      controller-revision-hash: db-596dd958
      statefulset.kubernetes.io/pod-name: db-1
    name: db-1
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: f351f3ef-4c50-4b42-8d92-a075976a0488
    uid: 9aee1e67-9fe1-4b18-a91e-22073974551e
  spec:
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: db
          topologyKey: kubernetes.io/hostname
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: db-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: db
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 1
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 1
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: db
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-db-1
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:13Z'
      message: '0/3 nodes are available: 1 node(s) didn''t match pod affinity rules,
        2 node(s) had untolerated taint(s). no new claims to deallocate, preemption:
        0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    deletionGracePeriodSeconds: 30
    deletionTimestamp: '2026-12-25T19:47:55Z'
    generateName: web-
    generation: 2
    labels:
      app: web
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: web-6d57b65d9f
      statefulset.kubernetes.io/pod-name: web-0
    name: web-0
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: c4f2ac27-abdd-4afa-bb33-d25c4115675e
    uid: d896c775-6556-4f66-959e-c80c2b6ccd42
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: web-0
    nodeName: node-20136c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: web
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 1
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 1
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: web
      maxSkew: 2
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:24Z'
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:25Z'
      message: 'Taint manager: deleting due to NoExecute taint'
      observedGeneration: 1
      reason: DeletionByTaintManager
      status: 'True'
      type: DisruptionTarget
    containerStatuses:
    - image: app:1
      imageID: ''
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T19:47:11Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-25T19:47:11Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T19:47:11Z'
    generateName: web-
    generation: 1
    labels:
      app: web
      apps.kubernetes.io/pod-index: '1'
      controller-revision-hash: web-6d57b65d9f
      statefulset.kubernetes.io/pod-name: web-1
    name: web-1
    namespace: seed-20136
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: c4f2ac27-abdd-4afa-bb33-d25c4115675e
    uid: 97bffb90-b0c5-48b7-a658-c01ec5ebd1bf
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: web-1
    nodeName: node-20136a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: web
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 1
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 1
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: web
      maxSkew: 2
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:47:11Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - image: app:1
      imageID: ''
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T19:47:11Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-25T19:47:11Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/selected-node: node-20136c
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: '2026-12-25T19:47:11Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-25T19:47:29Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: db
    name: data-db-0
    namespace: seed-20136
    uid: ffab6cf6-79db-4f76-b197-6dbe5cf5c004
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk-keep
    volumeMode: Filesystem
    volumeName: pvc-ffab6cf6-79db-4f76-b197-6dbe5cf5c004
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-25T19:47:13Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: db
    name: data-db-1
    namespace: seed-20136
    uid: 0805091b-8ecc-4f34-b928-fefaf9e6a253
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk-keep
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2026-12-25T19:47:24Z'
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-0
    namespace: seed-20136
    resourceVersion: '3072'
    uid: 3f92e1ad-e0e1-4754-a91f-3308b4e803e2
  kind: Event
  lastTimestamp: '2026-12-25T19:47:24Z'
  message: Node is not ready
  metadata:
    creationTimestamp: '2026-12-25T19:47:24Z'
    name: db-0.18f496e11fa1cb8a
    namespace: seed-20136
    uid: c1226e45-8107-4ec6-895d-6de9d2a171c1
  reason: NodeNotReady
  reportingComponent: node-controller
  reportingInstance: ''
  source:
    component: node-controller
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T19:47:13.355290Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-1
    namespace: seed-20136
    resourceVersion: '3075'
    uid: 9aee1e67-9fe1-4b18-a91e-22073974551e
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 1 node(s) didn''t match pod affinity rules, 1
    node(s) didn''t match pod topology spread constraints, 1 node(s) had untolerated
    taint(s). no new claims to deallocate, preemption: 0/3 nodes are available: 1
    No preemption victims found for incoming pod, 2 Preemption is not helpful for
    scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T19:47:13Z'
    name: db-1.18f496de714aaa8d
    namespace: seed-20136
    uid: bd2287ff-65a5-46be-9258-a8537d203453
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T19:47:24.863327Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-1
    namespace: seed-20136
    resourceVersion: '3078'
    uid: 9aee1e67-9fe1-4b18-a91e-22073974551e
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 1 node(s) didn''t match pod affinity rules, 2
    node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/3
    nodes are available: 3 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T19:47:24Z'
    name: db-1.18f496e11f396049
    namespace: seed-20136
    uid: b6675e45-6413-4c67-a603-d48699941ff1
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T19:47:24.942780Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-1
    namespace: seed-20136
    resourceVersion: '3111'
    uid: 9aee1e67-9fe1-4b18-a91e-22073974551e
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 1 node(s) didn''t match pod affinity rules, 2
    node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/3
    nodes are available: 3 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T19:47:24Z'
    name: db-1.18f496e123f5c251
    namespace: seed-20136
    uid: 40c25785-8e00-429b-a327-12990775d783
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2026-12-25T19:47:24Z'
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-0
    namespace: seed-20136
    resourceVersion: '3052'
    uid: d896c775-6556-4f66-959e-c80c2b6ccd42
  kind: Event
  lastTimestamp: '2026-12-25T19:47:24Z'
  message: Node is not ready
  metadata:
    creationTimestamp: '2026-12-25T19:47:24Z'
    name: web-0.18f496e11ef39f85
    namespace: seed-20136
    uid: 5d1bd8e6-708b-4f96-84c8-68459cf2b3f6
  reason: NodeNotReady
  reportingComponent: node-controller
  reportingInstance: ''
  source:
    component: node-controller
  type: Warning
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:47:10Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-20136a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-20136a
    uid: 32b0622f-b6d9-4125-a3bb-fe60ec179bee
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:47:10Z'
      lastTransitionTime: '2026-12-25T19:47:10Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:47:10Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-20136b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-20136b
    uid: 97ce6f42-b4cc-422b-ab0d-52e2275d9f7e
  spec:
    taints:
    - effect: NoSchedule
      key: example.com/dedicated
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:47:10Z'
      lastTransitionTime: '2026-12-25T19:47:10Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:47:10Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-1
      kubernetes.io/hostname: node-20136c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-20136c
    uid: b2970d59-17d4-4adc-8856-1ff7c2dcb643
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unreachable
      timeAdded: '2026-12-25T19:47:24Z'
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      timeAdded: '2026-12-25T19:47:24Z'
  status:
    allocatable:
      cpu: '8'
      example.com/gpu: '2'
      memory: 8Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:47:12Z'
      lastTransitionTime: '2026-12-25T19:47:24Z'
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: Ready
    volumesAttached:
    - devicePath: ''
      name: kubernetes.io/csi/disk.csi.example^vol-ffab6cf6
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-ffab6cf6
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: '2026-12-25T19:47:11Z'
    finalizers:
    - external-attacher/disk-csi-example
    - kubernetes.io/pv-protection
    name: pvc-ffab6cf6-79db-4f76-b197-6dbe5cf5c004
    uid: 97704244-a6e6-4f08-895f-4159f3eb51ea
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-db-0
      namespace: seed-20136
      uid: ffab6cf6-79db-4f76-b197-6dbe5cf5c004
    csi:
      driver: disk.csi.example
      volumeHandle: vol-ffab6cf6
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-2
    persistentVolumeReclaimPolicy: Retain
    storageClassName: disk-keep
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T19:47:11Z'
    phase: Bound
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T19:47:12Z'
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-7b34b72d47f12314896d5c78a5bcfd01c0f195d6c29837138be527b9a53d27f8
    uid: 328f453c-0a11-4d2f-bff0-2ca91227393f
  spec:
    attacher: disk.csi.example
    nodeName: node-20136c
    source:
      persistentVolumeName: pvc-ffab6cf6-79db-4f76-b197-6dbe5cf5c004
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T19:47:10Z'
    name: disk
    uid: feaa02b3-9ebb-4d6a-ad76-446deade9c76
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T19:47:10Z'
    name: disk-keep
    uid: c7f92adf-6a2c-455c-9053-6e7f6060c828
  provisioner: disk.csi.example
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:47:10Z'
    name: node-20136a
    uid: 243803a8-fdbb-4aef-9f67-1c1ce2870497
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20136a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20136a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20136a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20136a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:47:10Z'
    name: node-20136b
    uid: 555968ae-f312-477a-80c5-a3f94fe91884
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20136b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20136b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20136b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20136b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:47:10Z'
    name: node-20136c
    uid: 5fdab8cb-91fe-4d85-9092-1a2bc11838ab
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20136c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20136c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20136c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20136c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T19:43:11Z'
    name: disk.csi.example
    uid: 15115a0c-51c7-4484-87c4-cdfc85927ba5
  spec:
    attachRequired: true
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes:
    - Persistent
kind: List
