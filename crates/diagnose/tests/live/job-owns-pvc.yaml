apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T18:46:29Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: migrate-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
      batch.kubernetes.io/job-name: migrate
      controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
      job-name: migrate
    name: migrate-jtf8w
    namespace: job-term
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: migrate
      uid: e60cea66-05cb-4efa-960e-db49a8952d19
    uid: 96128814-89f2-41c1-b97e-315bd0bc5c3d
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: c
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /v0
        name: v0
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node-c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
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
    - name: v0
      persistentVolumeClaim:
        claimName: data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:36Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:36Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:36Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T18:46:32Z'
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
          startedAt: '2026-12-25T18:46:36Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-25T18:46:32Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/selected-node: node-c
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: '2026-12-25T18:46:29Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-25T18:46:36Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: data
    namespace: job-term
    uid: b0bd1431-7926-4d88-ba42-7b43fa538a74
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk
    volumeMode: Filesystem
    volumeName: pvc-b0bd1431-7926-4d88-ba42-7b43fa538a74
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
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example
      volume.kubernetes.io/storage-provisioner: disk.csi.example
    creationTimestamp: '2026-12-25T18:46:29Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: out
    namespace: job-term
    ownerReferences:
    - apiVersion: batch/v1
      kind: Job
      name: migrate
      uid: e60cea66-05cb-4efa-960e-db49a8952d19
    uid: 07c48858-3f13-47bd-8e3b-0a3d9998b657
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk-now
    volumeMode: Filesystem
    volumeName: pvc-07c48858-3f13-47bd-8e3b-0a3d9998b657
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
    creationTimestamp: '2026-12-25T18:46:31Z'
    finalizers:
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-07c48858-3f13-47bd-8e3b-0a3d9998b657
    uid: 36671fe7-d124-472c-beed-d08f695593ca
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: out
      namespace: job-term
      uid: 07c48858-3f13-47bd-8e3b-0a3d9998b657
    csi:
      driver: disk.csi.example
      volumeHandle: vol-07c48858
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
    lastPhaseTransitionTime: '2026-12-25T18:46:31Z'
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: '2026-12-25T18:46:31Z'
    finalizers:
    - external-attacher/disk-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-b0bd1431-7926-4d88-ba42-7b43fa538a74
    uid: 0d78e7b0-d1c3-42ab-9039-473cb261cab6
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: job-term
      uid: b0bd1431-7926-4d88-ba42-7b43fa538a74
    csi:
      driver: disk.csi.example
      volumeHandle: vol-b0bd1431
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-2
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T18:46:31Z'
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
- allowVolumeExpansion: true
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T18:44:35Z'
    name: disk-now
    uid: da2a18bf-3960-4643-98d2-a03047d2fe0d
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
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
    volumesAttached:
    - devicePath: ''
      name: kubernetes.io/csi/disk.csi.example^vol-b0bd1431
    volumesInUse:
    - kubernetes.io/csi/disk.csi.example^vol-b0bd1431
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T18:46:32Z'
    finalizers:
    - external-attacher/disk-csi-example
    name: csi-a3e1b27e193b1b5f705d6c5678677dedbc45a07f4a0f70a785ef35d9e554b1ef
    uid: 12e3b078-6342-4d72-96ff-1c3be8dac826
  spec:
    attacher: disk.csi.example
    nodeName: node-c
    source:
      persistentVolumeName: pvc-b0bd1431-7926-4d88-ba42-7b43fa538a74
  status:
    attached: true
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-25T18:46:29Z'
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
      batch.kubernetes.io/job-name: migrate
      controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
      job-name: migrate
    name: migrate
    namespace: job-term
    uid: e60cea66-05cb-4efa-960e-db49a8952d19
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
          batch.kubernetes.io/job-name: migrate
          controller-uid: e60cea66-05cb-4efa-960e-db49a8952d19
          job-name: migrate
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: c
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /v0
            name: v0
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 5
        volumes:
        - name: v0
          persistentVolumeClaim:
            claimName: data
    ttlSecondsAfterFinished: 5
  status:
    active: 1
    ready: 1
    startTime: '2026-12-25T18:46:29Z'
    terminating: 0
    uncountedTerminatedPods: {}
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
