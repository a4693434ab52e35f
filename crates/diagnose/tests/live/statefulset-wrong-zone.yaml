apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-25T13:14:10Z"
    generateName: w-
    generation: 1
    labels:
      a: w
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: w-7c7776f9f9
      statefulset.kubernetes.io/pod-name: w-0
    name: w-0
    namespace: undo-sts
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: w
      uid: b5a6cb8d-bdc3-453c-ae8b-96ad3d34b876
    resourceVersion: "459"
    uid: 1bb7dfad-a65c-4338-81cd-2d2318c90cce
  spec:
    containers:
    - image: a
      imagePullPolicy: Always
      name: a
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /d
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: w-0
    nodeName: node-a
    nodeSelector:
      kubernetes.io/hostname: node-a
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
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-w-0
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-25T13:14:20Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-25T13:14:20Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-25T13:14:20Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-25T13:14:13Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: a
      imageID: ""
      lastState: {}
      name: a
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-25T13:14:20Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2026-12-25T13:14:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-25T13:14:42Z"
    generateName: w-
    generation: 1
    labels:
      a: w
      apps.kubernetes.io/pod-index: "1"
      controller-revision-hash: w-5b5dfc785c
      statefulset.kubernetes.io/pod-name: w-1
    name: w-1
    namespace: undo-sts
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: w
      uid: b5a6cb8d-bdc3-453c-ae8b-96ad3d34b876
    resourceVersion: "519"
    uid: a5d2dadd-9469-4344-b100-8924a876454a
  spec:
    containers:
    - image: a
      imagePullPolicy: Always
      name: a
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /d
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: w-1
    nodeSelector:
      kubernetes.io/hostname: node-c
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
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-w-1
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-25T13:14:42Z"
      message: '0/3 nodes are available: 1 node(s) didn''t match PersistentVolume''s
        node affinity, 2 node(s) didn''t match Pod''s node affinity/selector. no new
        claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is
        not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/selected-node: node-a
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:10Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      a: w
    name: data-w-0
    namespace: undo-sts
    resourceVersion: "379"
    uid: 0a1a43ab-b1ef-46a3-828c-f4c4b88af908
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk
    volumeMode: Filesystem
    volumeName: pvc-0a1a43ab-b1ef-46a3-828c-f4c4b88af908
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/selected-node: node-a
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:20Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      a: w
    name: data-w-1
    namespace: undo-sts
    resourceVersion: "479"
    uid: 0d7e14df-2db0-407e-af8c-2f4f80a1f3b5
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk
    volumeMode: Filesystem
    volumeName: pvc-0d7e14df-2db0-407e-af8c-2f4f80a1f3b5
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:13Z"
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-0a1a43ab-b1ef-46a3-828c-f4c4b88af908
    resourceVersion: "395"
    uid: 054f4eb6-990e-42e0-8353-abce9d02ee32
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-w-0
      namespace: undo-sts
      uid: 0a1a43ab-b1ef-46a3-828c-f4c4b88af908
    csi:
      driver: disk.csi.example
      volumeHandle: vol-0a1a43ab
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-1
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-25T13:14:13Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:23Z"
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-0d7e14df-2db0-407e-af8c-2f4f80a1f3b5
    resourceVersion: "484"
    uid: 0f8ac841-9370-4211-b2f8-b06c5e37b8d8
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-w-1
      namespace: undo-sts
      uid: 0d7e14df-2db0-407e-af8c-2f4f80a1f3b5
    csi:
      driver: disk.csi.example
      volumeHandle: vol-0d7e14df
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-1
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-25T13:14:23Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:14Z"
    finalizers:
    - external-attacher/disk-csi-example
    - kubernetes.io/pv-protection
    name: pvc-20a62685-2408-4a2f-8211-d1d4bc7e7df8
    resourceVersion: "540"
    uid: 5c603099-f3c4-488c-b181-2f0285b3beb9
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: released
      uid: 20a62685-2408-4a2f-8211-d1d4bc7e7df8
    csi:
      driver: disk.csi.example
      volumeHandle: vol-20a62685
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
    lastPhaseTransitionTime: "2026-12-25T13:14:44Z"
    phase: Released
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:13Z"
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-3deba0e4-f25a-4c35-a745-9846d9a6ef50
    resourceVersion: "403"
    uid: 1967de2e-16d4-4fd9-826c-8c765b186408
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-w-0
      namespace: term-sts
      uid: 3deba0e4-f25a-4c35-a745-9846d9a6ef50
    csi:
      driver: disk.csi.example
      volumeHandle: vol-3deba0e4
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-1
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-25T13:14:13Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: "2026-12-25T13:14:14Z"
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-faadf0c4-1350-4872-bb70-c6ed8bd12c06
    resourceVersion: "421"
    uid: 973a5aae-332a-408e-ba6e-53dcc343dfd9
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: term-dep
      uid: faadf0c4-1350-4872-bb70-c6ed8bd12c06
    csi:
      driver: disk.csi.example
      volumeHandle: vol-faadf0c4
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-1
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-25T13:14:14Z"
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-25T13:14:00Z"
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-a
    resourceVersion: "550"
    uid: 22d68070-ea17-4e0b-b475-29c17d047b98
  spec: {}
  status:
    allocatable:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    capacity:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
    volumesAttached:
    - devicePath: ""
      name: kubernetes.io/csi/disk.csi.example^vol-0a1a43ab
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-0a1a43ab
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-25T13:14:00Z"
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-b
    resourceVersion: "439"
    uid: 3406bb09-9346-45ca-a3f4-c48f13e88c74
  spec: {}
  status:
    allocatable:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    capacity:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-25T13:14:19Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-25T13:14:19Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-25T13:14:19Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-25T13:14:19Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
    volumesAttached:
    - devicePath: ""
      name: kubernetes.io/csi/disk.csi.example^vol-3deba0e4
    - devicePath: ""
      name: kubernetes.io/csi/disk.csi.example^vol-faadf0c4
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-3deba0e4
    - kubernetes.io/csi/disk.csi.example^vol-faadf0c4
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-25T13:14:00Z"
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-c
    resourceVersion: "551"
    uid: 813e8c2b-0c74-4dee-8567-72fa60e161c3
  spec: {}
  status:
    allocatable:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    capacity:
      cpu: "16"
      memory: 16Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-25T13:14:47Z"
      lastTransitionTime: "2026-12-25T13:14:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- allowVolumeExpansion: true
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: disk
    resourceVersion: "233"
    uid: 2f3affb0-a405-4182-92a2-5409c2179a84
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: disk-few
    resourceVersion: "237"
    uid: cdddd702-dc45-4065-a7c8-8caafb19ec22
  provisioner: few.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: disk-fixed
    resourceVersion: "235"
    uid: 0b0540df-b76f-4962-ac33-cec37ea2fceb
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: disk-keep
    resourceVersion: "236"
    uid: f12fbfb9-d104-40c3-8919-11680fda71da
  provisioner: disk.csi.example
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- allowVolumeExpansion: true
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: disk-now
    resourceVersion: "234"
    uid: 29a451fc-b212-43d9-b90f-b7518420a1d0
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: old-nfs
    resourceVersion: "239"
    uid: 60d56443-34bf-452b-9efe-de5c83936d4a
  provisioner: nfs.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2026-12-25T13:14:00Z"
    name: share
    resourceVersion: "238"
    uid: fe2a5c07-bfc8-4f3d-b52e-24da9c3cdac4
  provisioner: share.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"w","namespace":"undo-sts"},"spec":{"replicas":2,"selector":{"matchLabels":{"a":"w"}},"template":{"metadata":{"labels":{"a":"w"}},"spec":{"containers":[{"image":"a","name":"a","volumeMounts":[{"mountPath":"/d","name":"data"}]}],"nodeSelector":{"kubernetes.io/hostname":"node-a"},"volumes":[]}},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"disk"}}]}}
    creationTimestamp: "2026-12-25T13:14:10Z"
    generation: 2
    name: w
    namespace: undo-sts
    resourceVersion: "520"
    uid: b5a6cb8d-bdc3-453c-ae8b-96ad3d34b876
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        a: w
    serviceName: ""
    template:
      metadata:
        labels:
          a: w
      spec:
        containers:
        - image: a
          imagePullPolicy: Always
          name: a
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /d
            name: data
        dnsPolicy: ClusterFirst
        nodeSelector:
          kubernetes.io/hostname: node-c
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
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
        storageClassName: disk
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: w-7c7776f9f9
    observedGeneration: 2
    readyReplicas: 1
    replicas: 2
    updateRevision: w-5b5dfc785c
    updatedReplicas: 1
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: "2026-12-25T13:14:15Z"
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-bfa5f2c9a95de554a0e617a44bd09e3d5a3cebf21037ab9751f3ca70a59ea705
    resourceVersion: "433"
    uid: 27b4ac70-7315-40b6-9c6d-9ed5da332f22
  spec:
    attacher: disk.csi.example
    nodeName: node-b
    source:
      persistentVolumeName: pvc-faadf0c4-1350-4872-bb70-c6ed8bd12c06
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: "2026-12-25T13:14:14Z"
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-c019685c35e734f504da9179329cedaa4004cffa5a31d77dc1dfc8e832b3b091
    resourceVersion: "425"
    uid: cd1dbd17-39c0-4938-b57b-91b9bb1c935d
  spec:
    attacher: disk.csi.example
    nodeName: node-b
    source:
      persistentVolumeName: pvc-3deba0e4-f25a-4c35-a745-9846d9a6ef50
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: "2026-12-25T13:14:13Z"
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-fac732ac727ad5aaba3b5e648bc3e85ae669a7dac2918213b49bcbc0340da47f
    resourceVersion: "424"
    uid: d0c1aef8-75cd-4e3a-975e-0baddd04f3f0
  spec:
    attacher: disk.csi.example
    nodeName: node-a
    source:
      persistentVolumeName: pvc-0a1a43ab-b1ef-46a3-828c-f4c4b88af908
  status:
    attached: true
kind: List
metadata:
  resourceVersion: ""
