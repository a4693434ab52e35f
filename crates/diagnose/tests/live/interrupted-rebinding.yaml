apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T18:50:06Z'
    generateName: web-56ccdf5c99-
    generation: 1
    labels:
      app: web
      pod-template-hash: 56ccdf5c99
    name: web-56ccdf5c99-65zzc
    namespace: limitrange
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-56ccdf5c99
      uid: 70e83ebe-f180-42fc-a21b-5dff9e7c4ffa
    uid: 9e1cecf6-6f41-4d4a-bd78-469c0927e837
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
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
      lastTransitionTime: '2026-12-25T18:50:06Z'
      message: '0/3 nodes are available: persistentvolumeclaim "data" not found. not
        found'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example
    creationTimestamp: '2026-12-25T18:46:33Z'
    finalizers:
    - external-attacher/disk-csi-example
    - kubernetes.io/pv-protection
    name: pvc-82636403-1f99-4b22-9f72-87af68527cac
    uid: 8d97ba4d-6846-465b-a91e-7c99a0139d6b
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: limitrange
    csi:
      driver: disk.csi.example
      volumeHandle: vol-82636403
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-2
    persistentVolumeReclaimPolicy: Retain
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T18:50:05Z'
    phase: Available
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
      lab/power: 'off'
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
  spec:
    taints:
    - effect: NoExecute
      key: node.kubernetes.io/out-of-service
      value: nodeshutdown
    - effect: NoSchedule
      key: node.kubernetes.io/unreachable
      timeAdded: '2026-12-25T18:56:19Z'
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      timeAdded: '2026-12-25T18:56:19Z'
  status:
    allocatable:
      cpu: '16'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T18:55:06Z'
      lastTransitionTime: '2026-12-25T18:56:19Z'
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: Ready
    volumesInUse: []
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      lab/power: 'off'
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
    - lastHeartbeatTime: '2026-12-25T18:58:58Z'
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
    - lastHeartbeatTime: '2026-12-25T18:55:25Z'
      lastTransitionTime: '2026-12-25T18:44:35Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached: []
    volumesInUse: []
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T18:46:31Z'
    generation: 1
    name: web
    namespace: limitrange
    uid: a95961e0-df00-407f-b8ac-455f53a640b1
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: web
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
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 5
        volumes:
        - name: v0
          persistentVolumeClaim:
            claimName: data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T18:46:31Z'
      lastUpdateTime: '2026-12-25T18:46:44Z'
      message: ReplicaSet "web-56ccdf5c99" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-25T18:50:06Z'
      lastUpdateTime: '2026-12-25T18:50:06Z'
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
    creationTimestamp: '2026-12-25T18:46:31Z'
    generation: 1
    labels:
      app: web
      pod-template-hash: 56ccdf5c99
    name: web-56ccdf5c99
    namespace: limitrange
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: a95961e0-df00-407f-b8ac-455f53a640b1
    uid: 70e83ebe-f180-42fc-a21b-5dff9e7c4ffa
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: web
        pod-template-hash: 56ccdf5c99
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: 56ccdf5c99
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
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 5
        volumes:
        - name: v0
          persistentVolumeClaim:
            claimName: data
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:50:06.063347Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-56ccdf5c99-65zzc
    namespace: limitrange
    resourceVersion: '2609'
    uid: 9e1cecf6-6f41-4d4a-bd78-469c0927e837
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: persistentvolumeclaim "data" is being deleted.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T18:50:06Z'
    name: web-56ccdf5c99-65zzc.18f493c076c5d6fb
    namespace: limitrange
    uid: ec171a83-1249-4073-bd6d-812837710e45
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:50:06.391888Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-56ccdf5c99-65zzc
    namespace: limitrange
    resourceVersion: '2610'
    uid: 9e1cecf6-6f41-4d4a-bd78-469c0927e837
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: persistentvolumeclaim "data" is being deleted.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T18:50:06Z'
    name: web-56ccdf5c99-65zzc.18f493c08a5aff1b
    namespace: limitrange
    uid: f8afa7d8-cc5e-49e5-937b-bd1e1f0fe9c5
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  series:
    count: 11
    lastObservedTime: '2026-12-25T18:50:07.663203Z'
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:54:54.275787Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-56ccdf5c99-65zzc
    namespace: limitrange
    resourceVersion: '2687'
    uid: 9e1cecf6-6f41-4d4a-bd78-469c0927e837
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: persistentvolumeclaim "data" not found. not found'
  metadata:
    creationTimestamp: '2026-12-25T18:54:54Z'
    name: web-56ccdf5c99-65zzc.18f494039192a835
    namespace: limitrange
    uid: 20029f8c-a8ea-4778-a9e4-4d776316afed
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  series:
    count: 2
    lastObservedTime: '2026-12-25T18:54:54.297701Z'
  source: {}
  type: Warning
kind: List
