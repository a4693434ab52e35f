apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T18:46:12Z'
    generateName: db-
    generation: 1
    labels:
      app: db
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: db-9f99b958
      statefulset.kubernetes.io/pod-name: db-0
    name: db-0
    namespace: sts-bigger
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: 6bc56823-4bf1-4ba7-bbeb-a4335a312ee5
    uid: 64bc4c8b-ce7c-4c11-b8ec-5bfcd453d26f
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: c
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: db-0
    nodeName: node-a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: db
    terminationGracePeriodSeconds: 5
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
        claimName: data-db-0
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:26Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:26Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:26Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:15Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - image: app:1
      imageID: ''
      lastState: {}
      name: c
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T18:46:26Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-25T18:46:15Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/selected-node: node-a
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: '2026-12-25T18:46:12Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-25T18:46:30Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: db
    name: data-db-0
    namespace: sts-bigger
    uid: 3ac8e718-a0db-4fff-b516-5bba6fbda670
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk
    volumeMode: Filesystem
    volumeName: pvc-3ac8e718-a0db-4fff-b516-5bba6fbda670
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
    creationTimestamp: '2026-12-25T18:46:14Z'
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-3ac8e718-a0db-4fff-b516-5bba6fbda670
    uid: d2964f01-703f-4287-91d5-8ebf13138d11
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-db-0
      namespace: sts-bigger
      uid: 3ac8e718-a0db-4fff-b516-5bba6fbda670
    csi:
      driver: disk.csi.example
      volumeHandle: vol-3ac8e718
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
    lastPhaseTransitionTime: '2026-12-25T18:46:14Z'
    phase: Bound
- allowVolumeExpansion: true
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: disk
    uid: aec0a2bc-1482-4cfa-a139-8cd2dc2b3d54
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T18:44:35Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-a
    uid: cd3e6f44-1c65-46a2-8790-a1765b767edf
  spec: {}
  status:
    allocatable:
      cpu: '16'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T18:47:01Z'
      lastTransitionTime: '2026-12-25T18:44:35Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached:
    - devicePath: ''
      name: kubernetes.io/csi/disk.csi.example^vol-3ac8e718
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-3ac8e718
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T18:44:35Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-b
    uid: 8dbde6c7-2ec3-4671-9b91-f433262c5bee
  spec: {}
  status:
    allocatable:
      cpu: '16'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T18:47:01Z'
      lastTransitionTime: '2026-12-25T18:44:35Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached: []
    volumesInUse: []
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T18:44:35Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-c
    uid: d7cf4ebb-e902-4810-9f07-4f738e0a4037
  spec: {}
  status:
    allocatable:
      cpu: '16'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T18:46:51Z'
      lastTransitionTime: '2026-12-25T18:44:35Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached: []
    volumesInUse: []
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T18:46:15Z'
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-667fab72445603b6b8075dbf7d19ec618c55cb5d98e2f6464e427065252f410b
    uid: c0ba6f89-0712-4b3a-ba01-a137a73aae6b
  spec:
    attacher: disk.csi.example
    nodeName: node-a
    source:
      persistentVolumeName: pvc-3ac8e718-a0db-4fff-b516-5bba6fbda670
  status:
    attached: true
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-25T18:46:27Z'
    generation: 1
    name: db
    namespace: sts-bigger
    uid: 6bc56823-4bf1-4ba7-bbeb-a4335a312ee5
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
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
          name: c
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
        terminationGracePeriodSeconds: 5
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
            storage: 5Gi
        storageClassName: disk
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: db-9f99b958
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: db-9f99b958
    updatedReplicas: 1
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: disk.csi.example
    uid: a9a04f44-e6ed-40f5-884d-ba08a8eb543e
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
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: node-a
    uid: 4944e479-3d8c-4078-8e25-09b5652b476b
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-a
      topologyKeys: null
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: node-b
    uid: 731e82a1-4d10-4b6b-815b-e746a502f862
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-b
      topologyKeys: null
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: node-c
    uid: f27d9017-3a9f-4ce6-a40e-46618fc7284c
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-c
      topologyKeys: null
kind: List
