apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T13:32:20Z'
    generation: 1
    name: db
    namespace: seed-474
    resourceVersion: '4356'
    uid: fb96e945-5117-40c5-b990-69287059b6f5
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: db
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: db
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - key: topology.kubernetes.io/zone
                  operator: NotIn
                  values:
                  - zone-1
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            limits:
              example.com/gpu: '1'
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
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T13:32:21Z'
      lastUpdateTime: '2026-12-25T13:32:21Z'
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: 'False'
      type: Available
    - lastTransitionTime: '2026-12-25T13:32:20Z'
      lastUpdateTime: '2026-12-25T13:32:22Z'
      message: ReplicaSet "db-5d5c7d4c8b" is progressing.
      reason: ReplicaSetUpdated
      status: 'True'
      type: Progressing
    observedGeneration: 1
    replicas: 1
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: '1'
      deployment.kubernetes.io/max-replicas: '2'
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T13:32:20Z'
    generation: 1
    labels:
      app: db
      pod-template-hash: 5d5c7d4c8b
    name: db-5d5c7d4c8b
    namespace: seed-474
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: db
      uid: fb96e945-5117-40c5-b990-69287059b6f5
    resourceVersion: '4345'
    uid: 8f959c12-9b79-434e-b8da-c535c29a6a31
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: db
        pod-template-hash: 5d5c7d4c8b
    template:
      metadata:
        labels:
          app: db
          pod-template-hash: 5d5c7d4c8b
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - key: topology.kubernetes.io/zone
                  operator: NotIn
                  values:
                  - zone-1
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            limits:
              example.com/gpu: '1'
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
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T13:32:20Z'
    generateName: db-5d5c7d4c8b-
    generation: 1
    labels:
      app: db
      pod-template-hash: 5d5c7d4c8b
    name: db-5d5c7d4c8b-q62cr
    namespace: seed-474
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-5d5c7d4c8b
      uid: 8f959c12-9b79-434e-b8da-c535c29a6a31
    resourceVersion: '4437'
    uid: a2b8699c-def0-4933-9717-5466deb17873
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - key: topology.kubernetes.io/zone
              operator: NotIn
              values:
              - zone-1
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        limits:
          example.com/gpu: '1'
        requests:
          example.com/gpu: '1'
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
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
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: db-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:32:20Z'
      message: '0/3 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-25T13:32:20Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: db-data
    namespace: seed-474
    resourceVersion: '4328'
    uid: 4d0392b9-1931-4c64-937a-440b452107be
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk
    volumeMode: Filesystem
  status:
    phase: Pending
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T13:32:20.457731Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-5d5c7d4c8b-q62cr
    namespace: seed-474
    resourceVersion: '4334'
    uid: a2b8699c-def0-4933-9717-5466deb17873
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T13:32:20Z'
    name: db-5d5c7d4c8b-q62cr.18f48269681f6707
    namespace: seed-474
    resourceVersion: '4340'
    uid: a396356b-a973-45a5-9bcd-ee912a328b2d
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T13:32:31.163833Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-5d5c7d4c8b-q62cr
    namespace: seed-474
    resourceVersion: '4341'
    uid: a2b8699c-def0-4933-9717-5466deb17873
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T13:32:31Z'
    name: db-5d5c7d4c8b-q62cr.18f4826be6418e0e
    namespace: seed-474
    resourceVersion: '4436'
    uid: 0959b2c7-bb7e-439b-b44d-94514f15c811
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T13:32:17Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-3
      kubernetes.io/hostname: node-474a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-474a
    resourceVersion: '4463'
    uid: 3a8b2aee-a55e-4a48-b663-10ed8b4dee03
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    capacity:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:17Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:17Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:17Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:17Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.3
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-5fa49880
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T13:32:18Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-474b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-474b
    resourceVersion: '4468'
    uid: 7bafcfb6-38cb-4b70-a8a5-75996a5f91b1
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: '2026-12-25T13:32:31Z'
    unschedulable: true
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '1'
      memory: 4Gi
      pods: '110'
    capacity:
      cpu: '4'
      example.com/gpu: '1'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:32:36Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.3
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T13:32:18Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-474c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-474c
    resourceVersion: '4327'
    uid: e8748513-1102-4a14-b4af-f4a4a1013f1b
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
    capacity:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T13:32:18Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:32:18Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:32:18Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:32:18Z'
      lastTransitionTime: '2026-12-25T13:32:18Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.3
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: disk
    resourceVersion: '4300'
    uid: 8d5bbbad-f783-491b-98fa-a3f3622b33e3
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: disk-few
    resourceVersion: '4303'
    uid: 3478a5f2-71aa-42c8-aa54-3757a4c3c7a6
  provisioner: few.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: disk-keep
    resourceVersion: '4301'
    uid: 12bec961-4b2c-4ed3-8865-b68d595a6e0c
  provisioner: disk.csi.example
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: disk-now
    resourceVersion: '4302'
    uid: 79bce92a-4877-44c9-bdbd-e1e69f301fd7
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: local
    resourceVersion: '4304'
    uid: b41d6843-1c83-4df1-b794-611b2a458c81
  provisioner: local.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: share
    resourceVersion: '4305'
    uid: 841f644e-f5e5-40ee-8dae-dc70e0c7d262
  provisioner: share.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: node-474a
    resourceVersion: '4306'
    uid: 9c4e6f68-b095-49e7-b06a-da0d2bb4eca8
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-474a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-474a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-474a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-474a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:32:17Z'
    name: node-474b
    resourceVersion: '4308'
    uid: 0b28ea8a-880a-43f6-b081-472ebdcca12d
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-474b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-474b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-474b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-474b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:32:18Z'
    name: node-474c
    resourceVersion: '4314'
    uid: e67333f1-d0be-407b-81a4-a574555581bf
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-474c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-474c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-474c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-474c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:26:18Z'
    name: disk.csi.example
    resourceVersion: '205'
    uid: bc24caa6-f830-4e10-bda0-a7bb694bf418
  spec:
    attachRequired: true
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes:
    - Persistent
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:26:18Z'
    name: few.csi.example
    resourceVersion: '206'
    uid: 714b97e4-9f78-46f5-a496-9713d9facd3b
  spec:
    attachRequired: true
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes:
    - Persistent
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:26:18Z'
    name: local.csi.example
    resourceVersion: '208'
    uid: 4b9bad14-30cb-44c0-b881-6edea7f23b19
  spec:
    attachRequired: false
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes:
    - Persistent
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:26:18Z'
    name: share.csi.example
    resourceVersion: '207'
    uid: 1c4c546f-a04a-4bd5-b745-0487a9fb563d
  spec:
    attachRequired: false
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes:
    - Persistent
kind: List
