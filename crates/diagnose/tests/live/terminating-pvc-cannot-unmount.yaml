apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T13:11:27Z'
    generation: 1
    name: db
    namespace: seed-182
    resourceVersion: '335'
    uid: 905e85f8-7704-46df-ad01-db63b88e34ee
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
          resources:
            requests:
              cpu: 1500m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        priorityClassName: high
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - key: example.com/dedicated
          operator: Exists
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T13:11:27Z'
      lastUpdateTime: '2026-12-25T13:11:29Z'
      message: ReplicaSet "db-7b9dff78b6" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-25T13:11:36Z'
      lastUpdateTime: '2026-12-25T13:11:36Z'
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
    creationTimestamp: '2026-12-25T13:11:27Z'
    generation: 1
    labels:
      app: db
      pod-template-hash: 7b9dff78b6
    name: db-7b9dff78b6
    namespace: seed-182
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: db
      uid: 905e85f8-7704-46df-ad01-db63b88e34ee
    resourceVersion: '334'
    uid: 2c84fc49-61a7-41db-8107-75b4e4167d4d
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: db
        pod-template-hash: 7b9dff78b6
    template:
      metadata:
        labels:
          app: db
          pod-template-hash: 7b9dff78b6
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            requests:
              cpu: 1500m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        priorityClassName: high
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - key: example.com/dedicated
          operator: Exists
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
    creationTimestamp: '2026-12-25T13:11:36Z'
    generateName: db-7b9dff78b6-
    generation: 1
    labels:
      app: db
      pod-template-hash: 7b9dff78b6
    name: db-7b9dff78b6-bp97f
    namespace: seed-182
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-7b9dff78b6
      uid: 2c84fc49-61a7-41db-8107-75b4e4167d4d
    resourceVersion: '330'
    uid: 1d30748d-3425-44d9-8522-5e3d5a3d9ff5
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        requests:
          cpu: 1500m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    preemptionPolicy: PreemptLowerPriority
    priority: 1000
    priorityClassName: high
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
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
        claimName: db-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:11:36Z'
      message: '0/3 nodes are available: persistentvolumeclaim "db-data" is being deleted. not found'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T13:11:27Z'
    deletionGracePeriodSeconds: 30
    deletionTimestamp: '2026-12-25T13:12:06Z'
    generateName: db-7b9dff78b6-
    generation: 2
    labels:
      app: db
      pod-template-hash: 7b9dff78b6
    name: db-7b9dff78b6-dw755
    namespace: seed-182
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-7b9dff78b6
      uid: 2c84fc49-61a7-41db-8107-75b4e4167d4d
    resourceVersion: '333'
    uid: 33db04f2-00da-4228-a064-7bafc36e32ef
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        requests:
          cpu: 1500m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node-182c
    preemptionPolicy: PreemptLowerPriority
    priority: 1000
    priorityClassName: high
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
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
        claimName: db-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:11:36Z'
      status: 'False'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:11:36Z'
      reason: PodCompleted
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:11:36Z'
      reason: PodCompleted
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T13:11:29Z'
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
          finishedAt: '2026-12-25T13:11:36Z'
          reason: Completed
          startedAt: null
    phase: Succeeded
    qosClass: Burstable
    startTime: '2026-12-25T13:11:29Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: local.csi.example
      volume.kubernetes.io/selected-node: node-182c
      volume.kubernetes.io/storage-provisioner: local.csi.example
    creationTimestamp: '2026-12-25T13:11:27Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-25T13:11:30Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: db-data
    namespace: seed-182
    resourceVersion: '317'
    uid: e4a4dc12-9750-4bcd-b3a5-22f01e69ff8d
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: local
    volumeMode: Filesystem
    volumeName: pvc-e4a4dc12-9750-4bcd-b3a5-22f01e69ff8d
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T13:11:36.503741Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-7b9dff78b6-bp97f
    namespace: seed-182
    resourceVersion: '325'
    uid: 1d30748d-3425-44d9-8522-5e3d5a3d9ff5
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: persistentvolumeclaim "db-data" is being deleted. not found'
  metadata:
    creationTimestamp: '2026-12-25T13:11:36Z'
    name: db-7b9dff78b6-bp97f.18f4821952de108b
    namespace: seed-182
    resourceVersion: '332'
    uid: 4521dc92-9880-4e46-a29f-16e772e1109d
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
    creationTimestamp: '2026-12-25T13:11:25Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-182a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-182a
    resourceVersion: '229'
    uid: 6028bdf2-907d-4d0b-9768-2d943175e2c0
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
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:25Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:25Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:25Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:25Z'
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
    creationTimestamp: '2026-12-25T13:11:26Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-182b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-182b
    resourceVersion: '234'
    uid: 21264101-d1c9-4057-91d8-4ef80818c5dd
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
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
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
    creationTimestamp: '2026-12-25T13:11:26Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-3
      kubernetes.io/hostname: node-182c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-182c
    resourceVersion: '236'
    uid: b328d6b6-0c91-4334-9483-07551956676c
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
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-25T13:26:40Z'
      lastTransitionTime: '2026-12-25T13:11:26Z'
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
    creationTimestamp: '2026-12-25T13:11:28Z'
    finalizers:
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-e4a4dc12-9750-4bcd-b3a5-22f01e69ff8d
    resourceVersion: '279'
    uid: ad56fcaa-29f1-4757-852f-b3dfd40b9735
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: db-data
      namespace: seed-182
      uid: e4a4dc12-9750-4bcd-b3a5-22f01e69ff8d
    csi:
      driver: local.csi.example
      volumeHandle: vol-e4a4dc12
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - node-182c
    persistentVolumeReclaimPolicy: Delete
    storageClassName: local
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T13:11:28Z'
    phase: Bound
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: disk
    resourceVersion: '210'
    uid: 032d4696-ecc2-40c5-a13a-dc558dea2225
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: disk-few
    resourceVersion: '213'
    uid: 3af45acf-ea4f-4bfc-9dce-d587ab815cc8
  provisioner: few.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: disk-keep
    resourceVersion: '211'
    uid: 0a13504a-3359-406a-8968-978e6ca5fe7e
  provisioner: disk.csi.example
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: disk-now
    resourceVersion: '212'
    uid: 503c7cb4-9085-453f-bc3d-e2dc1e506cb8
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: local
    resourceVersion: '214'
    uid: 59a309c9-4ff4-44aa-9376-9465d4f0b81f
  provisioner: local.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: share
    resourceVersion: '215'
    uid: dd5f1aee-735c-41ef-89b1-d5a6e1b17343
  provisioner: share.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: node-182a
    resourceVersion: '216'
    uid: 6727f651-4250-4c0e-9a21-644d05ce53a0
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-182a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-182a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-182a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-182a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:11:26Z'
    name: node-182b
    resourceVersion: '219'
    uid: 8e053809-da61-4f01-bea1-cc5760e6dff3
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-182b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-182b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-182b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-182b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T13:11:26Z'
    name: node-182c
    resourceVersion: '223'
    uid: 4dc1622b-4247-4b05-86ea-10257e195ec9
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-182c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-182c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-182c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-182c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T13:11:24Z'
    name: disk.csi.example
    resourceVersion: '204'
    uid: dc9ff982-57ba-4342-befe-06857b6b12aa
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
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: few.csi.example
    resourceVersion: '205'
    uid: 668b7d43-ea27-4efb-a5a5-46b45994aeb1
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
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: local.csi.example
    resourceVersion: '207'
    uid: fad35df0-6481-46cb-be83-2fadcce72b59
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
    creationTimestamp: '2026-12-25T13:11:25Z'
    name: share.csi.example
    resourceVersion: '206'
    uid: 494201b7-bbd8-42ee-ace0-1e07ab9c8561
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
