apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T13:13:18Z'
    generation: 1
    name: db
    namespace: seed-357
    resourceVersion: '2203'
    uid: d351e592-7d37-4aba-acaa-1fd920ea6d6d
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
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T13:13:18Z'
      lastUpdateTime: '2026-12-25T13:13:19Z'
      message: ReplicaSet "db-6f74969fb6" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-25T13:13:27Z'
      lastUpdateTime: '2026-12-25T13:13:27Z'
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: 'False'
      type: Available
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
    creationTimestamp: '2026-12-25T13:13:18Z'
    generation: 1
    labels:
      app: db
      pod-template-hash: 6f74969fb6
    name: db-6f74969fb6
    namespace: seed-357
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: db
      uid: d351e592-7d37-4aba-acaa-1fd920ea6d6d
    resourceVersion: '2202'
    uid: 295f44ae-3fe3-4d78-99f2-e8024c3c863c
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: db
        pod-template-hash: 6f74969fb6
    template:
      metadata:
        labels:
          app: db
          pod-template-hash: 6f74969fb6
      spec:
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
    creationTimestamp: '2026-12-25T13:13:26Z'
    generateName: db-6f74969fb6-
    generation: 1
    labels:
      app: db
      pod-template-hash: 6f74969fb6
    name: db-6f74969fb6-8hwlg
    namespace: seed-357
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-6f74969fb6
      uid: 295f44ae-3fe3-4d78-99f2-e8024c3c863c
    resourceVersion: '2208'
    uid: 82bc6f60-4d06-446e-939e-f191d911891a
  spec:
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
    nodeName: node-357a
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
      lastTransitionTime: '2026-12-25T13:13:27Z'
      status: 'False'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:27Z'
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:27Z'
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:27Z'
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
        waiting:
          reason: ContainerCreating
    phase: Pending
    qosClass: BestEffort
    startTime: '2026-12-25T13:13:27Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    deletionGracePeriodSeconds: 30
    deletionTimestamp: '2026-12-25T13:13:56Z'
    generateName: db-6f74969fb6-
    generation: 2
    labels:
      app: db
      pod-template-hash: 6f74969fb6
    name: db-6f74969fb6-zxs8m
    namespace: seed-357
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-6f74969fb6
      uid: 295f44ae-3fe3-4d78-99f2-e8024c3c863c
    resourceVersion: '2204'
    uid: 37b2a4a9-ad3e-49a8-a1e7-c2f0f3eca20e
  spec:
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
    nodeName: node-357a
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
      lastTransitionTime: '2026-12-25T13:13:27Z'
      status: 'False'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:27Z'
      reason: PodCompleted
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:27Z'
      reason: PodCompleted
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:13:19Z'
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
          finishedAt: '2026-12-25T13:13:27Z'
          reason: Completed
          startedAt: null
    phase: Succeeded
    qosClass: BestEffort
    startTime: '2026-12-25T13:13:19Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: local.csi.example
      volume.kubernetes.io/selected-node: node-357a
      volume.kubernetes.io/storage-provisioner: local.csi.example
    creationTimestamp: '2026-12-25T13:13:18Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: db-data
    namespace: seed-357
    resourceVersion: '2142'
    uid: c86f882a-66f0-486a-ad75-bacb81f56ff7
  spec:
    accessModes:
    - ReadWriteOncePod
    resources:
      requests:
        storage: 1Gi
    storageClassName: local
    volumeMode: Filesystem
    volumeName: pvc-c86f882a-66f0-486a-ad75-bacb81f56ff7
  status:
    accessModes:
    - ReadWriteOncePod
    capacity:
      storage: 1Gi
    phase: Bound
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T13:13:26.972535Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-6f74969fb6-8hwlg
    namespace: seed-357
    resourceVersion: '2195'
    uid: 82bc6f60-4d06-446e-939e-f191d911891a
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: 3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
  metadata:
    creationTimestamp: '2026-12-25T13:13:26Z'
    name: db-6f74969fb6-8hwlg.18f482330b521b06
    namespace: seed-357
    resourceVersion: '2198'
    uid: e10596fd-b73d-4d88-aed4-be3af5c80dd0
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- apiVersion: v1
  count: 5
  eventTime: null
  firstTimestamp: '2026-12-25T13:13:27Z'
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-6f74969fb6-8hwlg
    namespace: seed-357
    uid: 82bc6f60-4d06-446e-939e-f191d911891a
  kind: Event
  lastTimestamp: '2026-12-25T13:28:30Z'
  message: 'MountVolume.SetUp failed for volume "pvc-c86f882a-66f0-486a-ad75-bacb81f56ff7" : volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  metadata:
    creationTimestamp: '2026-12-25T13:13:27Z'
    name: db-6f74969fb6-8hwlg.7b097875f1c5dc75
    namespace: seed-357
    resourceVersion: '2213'
    uid: 0dd9b4b4-cdbe-4fbd-8148-852fc6b3933a
  reason: FailedMount
  reportingComponent: kubelet
  reportingInstance: ''
  source:
    component: kubelet
  type: Warning
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T13:13:18Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-3
      kubernetes.io/hostname: node-357a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-357a
    resourceVersion: '2089'
    uid: 35f92f0a-cf67-4961-aa15-f7011d734eb4
  spec: {}
  status:
    allocatable:
      cpu: '8'
      example.com/gpu: '2'
      memory: 8Gi
      pods: '110'
    capacity:
      cpu: '8'
      example.com/gpu: '2'
      memory: 8Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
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
    creationTimestamp: '2026-12-25T13:13:18Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-1
      kubernetes.io/hostname: node-357b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-357b
    resourceVersion: '2091'
    uid: 1adaa1e9-000e-4b0b-882e-6cc70c02d710
  spec: {}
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
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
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
    creationTimestamp: '2026-12-25T13:13:18Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-3
      kubernetes.io/hostname: node-357c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-357c
    resourceVersion: '2095'
    uid: 6b5a3d31-7e45-4d0c-85e9-c0987ef98627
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
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:28:30Z'
      lastTransitionTime: '2026-12-25T13:13:18Z'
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
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: local.csi.example
    creationTimestamp: '2026-12-25T13:13:18Z'
    finalizers:
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-c86f882a-66f0-486a-ad75-bacb81f56ff7
    resourceVersion: '2138'
    uid: 394f04e1-3f8e-468f-b7cb-6465ac74b7f7
  spec:
    accessModes:
    - ReadWriteOncePod
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: db-data
      namespace: seed-357
      uid: c86f882a-66f0-486a-ad75-bacb81f56ff7
    csi:
      driver: local.csi.example
      volumeHandle: vol-c86f882a
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - node-357a
    persistentVolumeReclaimPolicy: Delete
    storageClassName: local
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T13:13:18Z'
    phase: Bound
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: disk
    resourceVersion: '2071'
    uid: bdb6b79e-db8f-4b1a-a7f6-11b6b0df1e7a
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: disk-few
    resourceVersion: '2074'
    uid: 58eedb72-b6bf-40a6-8cdb-98bbb2b73d99
  provisioner: few.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: disk-keep
    resourceVersion: '2072'
    uid: db6ac142-26fa-4178-b020-b5fb672eeda8
  provisioner: disk.csi.example
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: disk-now
    resourceVersion: '2073'
    uid: ef102c15-9161-428f-998d-7d8245412c46
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: local
    resourceVersion: '2075'
    uid: dd356090-8614-4af0-a271-a837c4ab47b4
  provisioner: local.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: share
    resourceVersion: '2076'
    uid: d2e0ecbc-696a-4403-8a06-aa77ceb0bff1
  provisioner: share.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: node-357a
    resourceVersion: '2077'
    uid: 3933c839-ae79-4eac-bbd0-68cf7b007e9d
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-357a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-357a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-357a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-357a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: node-357b
    resourceVersion: '2081'
    uid: 2ab2f94e-1817-4a53-bc2e-b12f1e8a1198
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-357b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-357b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-357b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-357b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:13:18Z'
    name: node-357c
    resourceVersion: '2085'
    uid: fe0195e9-6d77-470b-b06a-ef522a4d0546
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-357c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-357c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-357c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-357c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:11:20Z'
    name: disk.csi.example
    resourceVersion: '205'
    uid: 843f2844-98bc-4d1a-8631-a59206bc204c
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
    creationTimestamp: '2026-12-25T13:11:21Z'
    name: few.csi.example
    resourceVersion: '206'
    uid: 3abe24fc-ac36-4402-9306-0bc88bd5b4da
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
    creationTimestamp: '2026-12-25T13:11:21Z'
    name: local.csi.example
    resourceVersion: '208'
    uid: 4e0825f1-76b0-471c-85db-1eae0c7c5c09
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
    creationTimestamp: '2026-12-25T13:11:21Z'
    name: share.csi.example
    resourceVersion: '207'
    uid: 2f678971-15bb-4e60-af29-48f7f1596409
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
