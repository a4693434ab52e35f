apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    generation: 1
    name: db
    namespace: seed-20025
    uid: 5624ffc5-e612-4aa9-8775-46fb514fa77b
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 1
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
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /scratch
            name: scratch
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - key: example.com/dedicated
          operator: Exists
        volumes:
        - emptyDir: {}
          name: scratch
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
        storageClassName: disk-now
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentRevision: db-7dbfd9db6b
    observedGeneration: 1
    replicas: 1
    updateRevision: db-7dbfd9db6b
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: db
        spec:
          containers:
          - image: app:1
            imagePullPolicy: IfNotPresent
            name: app
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /scratch
              name: scratch
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
          tolerations:
          - key: example.com/dedicated
            operator: Exists
          volumes:
          - emptyDir: {}
            name: scratch
  kind: ControllerRevision
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    labels:
      app: db
      controller.kubernetes.io/hash: 7dbfd9db6b
    name: db-7dbfd9db6b
    namespace: seed-20025
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: 5624ffc5-e612-4aa9-8775-46fb514fa77b
    uid: 76aea7bf-1fcb-48cd-866d-e20c49e53e96
  revision: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    generation: 1
    name: db
    namespace: seed-20025
    uid: f249bda1-d3d2-42ef-a3c2-e7a99f962fe9
  spec:
    minAvailable: 1
    selector:
      matchLabels:
        app: db
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T19:28:51Z'
      message: ''
      observedGeneration: 1
      reason: InsufficientPods
      status: 'False'
      type: DisruptionAllowed
    currentHealthy: 0
    desiredHealthy: 1
    disruptionsAllowed: 0
    expectedPods: 1
    observedGeneration: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    deletionGracePeriodSeconds: 30
    deletionTimestamp: '2026-12-25T19:29:29Z'
    generateName: db-
    generation: 2
    labels:
      app: db
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: db-7dbfd9db6b
      statefulset.kubernetes.io/pod-name: db-0
    name: db-0
    namespace: seed-20025
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: 5624ffc5-e612-4aa9-8775-46fb514fa77b
    uid: 273709a1-f024-479a-a4a6-d5940f54c3c0
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /scratch
        name: scratch
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: db-0
    nodeName: node-20025c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: db
    terminationGracePeriodSeconds: 30
    tolerations:
    - key: example.com/dedicated
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 1
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 1
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-db-0
    - emptyDir: {}
      name: scratch
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:28:59Z'
      status: 'False'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:28:59Z'
      reason: PodCompleted
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:28:59Z'
      reason: PodCompleted
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T19:28:51Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - image: app:1
      imageID: ''
      lastState: {}
      name: app
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 0
          finishedAt: '2026-12-25T19:28:59Z'
          reason: Completed
          startedAt: null
    phase: Succeeded
    qosClass: BestEffort
    startTime: '2026-12-25T19:28:51Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: '2026-12-25T19:28:51Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-25T19:28:53Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: db
    name: data-db-0
    namespace: seed-20025
    uid: 8870dd74-c3d8-45a4-8083-ae60ed8c228b
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk-now
    volumeMode: Filesystem
    volumeName: pvc-8870dd74-c3d8-45a4-8083-ae60ed8c228b
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T19:28:51.324167Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-0
    namespace: seed-20025
    resourceVersion: '634'
    uid: 273709a1-f024-479a-a4a6-d5940f54c3c0
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: db-0.18f496af674c588b
    namespace: seed-20025
    uid: 30c5a3d9-0696-4e31-8f6f-eeca6d407ada
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T19:28:51.414669Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-0
    namespace: seed-20025
    resourceVersion: '636'
    uid: 273709a1-f024-479a-a4a6-d5940f54c3c0
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: db-0.18f496af6cb1520f
    namespace: seed-20025
    uid: 113a34a7-87b4-4811-b579-83000e5a7b73
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  series:
    count: 2
    lastObservedTime: '2026-12-25T19:28:51.419401Z'
  source: {}
  type: Warning
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:28:51Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-1
      kubernetes.io/hostname: node-20025a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-20025a
    uid: 099243d5-7575-4bbb-811e-0651758f4e0d
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:44:02Z'
      lastTransitionTime: '2026-12-25T19:28:51Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:28:51Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-1
      kubernetes.io/hostname: node-20025b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-20025b
    uid: 35f479a4-6c2a-4c9b-8666-56d06639b917
  spec: {}
  status:
    allocatable:
      cpu: '8'
      example.com/gpu: '1'
      memory: 8Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:44:02Z'
      lastTransitionTime: '2026-12-25T19:28:51Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T19:28:51Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-20025c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-20025c
    uid: 72334f1c-fbb8-4e82-ac12-bb47b5646160
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T19:44:02Z'
      lastTransitionTime: '2026-12-25T19:28:51Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached:
    - devicePath: ''
      name: kubernetes.io/csi/disk.csi.example^vol-8870dd74
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-8870dd74
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: '2026-12-25T19:28:51Z'
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-8870dd74-c3d8-45a4-8083-ae60ed8c228b
    uid: fbacf50e-c211-4f26-a6b9-68d6e728c822
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-db-0
      namespace: seed-20025
      uid: 8870dd74-c3d8-45a4-8083-ae60ed8c228b
    csi:
      driver: disk.csi.example
      volumeHandle: vol-8870dd74
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-2
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk-now
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T19:28:51Z'
    phase: Bound
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-162542478a3edf825c6ad474c93f4ff00c72ea0338eed61e5b82816d9fac7343
    uid: 40b5193f-7f90-4891-99fb-55008486c612
  spec:
    attacher: disk.csi.example
    nodeName: node-20025c
    source:
      persistentVolumeName: pvc-8870dd74-c3d8-45a4-8083-ae60ed8c228b
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: disk
    uid: f8e05337-7eed-4f6b-ba25-a2140bc50bb7
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: disk-now
    uid: 7aacd13a-23a3-471c-89b2-27f41e385a2c
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: node-20025a
    uid: c0a92423-57fd-4aaa-96af-66f0f3a6a0bb
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20025a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20025a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20025a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20025a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: node-20025b
    uid: db3158b9-d575-4920-b74e-e85ffee2b2af
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20025b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20025b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20025b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20025b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T19:28:51Z'
    name: node-20025c
    uid: 37dd2f13-1d33-47f1-b9a8-bb3ce7dc9b70
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-20025c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-20025c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-20025c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-20025c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T19:28:11Z'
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
