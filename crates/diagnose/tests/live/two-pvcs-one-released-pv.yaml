apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T18:46:39Z'
    generateName: web-56ccdf5c99-
    generation: 1
    labels:
      app: web
      pod-template-hash: 56ccdf5c99
    name: web-56ccdf5c99-9jsnx
    namespace: static-released
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-56ccdf5c99
      uid: 94f0e7a8-b02b-43f9-8c49-10d33c950548
    uid: 80554f71-06e1-4e56-b270-292b7190f2bc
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
      lastTransitionTime: '2026-12-25T18:46:39Z'
      message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
        not found'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-25T18:46:36Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: aaa
    namespace: static-released
    uid: a214979f-ab11-407f-b6bc-6a03b1d73db9
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: static-released
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-25T18:46:39Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: data
    namespace: static-released
    uid: 91281fe6-ba2f-48f0-9689-f7706149ed96
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: static-released
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/bound-by-controller: 'yes'
    creationTimestamp: '2026-12-25T18:46:28Z'
    finalizers:
    - external-attacher/disk-csi-example
    - kubernetes.io/pv-protection
    name: static-released-1
    uid: 992d3175-ae6a-4025-a31a-e8c0c2969e63
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: static-released
      resourceVersion: '936'
      uid: 3d51ede3-69be-4a01-b441-65f21b1553d6
    csi:
      driver: disk.csi.example
      volumeHandle: static-released-1
    persistentVolumeReclaimPolicy: Retain
    storageClassName: static-released
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T18:46:36Z'
    phase: Released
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
    volumesAttached: []
    volumesInUse: []
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T18:46:39Z'
    generation: 1
    name: web
    namespace: static-released
    uid: 33546c63-3100-4658-828e-ff341081cd09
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
    - lastTransitionTime: '2026-12-25T18:46:39Z'
      lastUpdateTime: '2026-12-25T18:46:39Z'
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: 'False'
      type: Available
    - lastTransitionTime: '2026-12-25T18:46:39Z'
      lastUpdateTime: '2026-12-25T18:46:39Z'
      message: ReplicaSet "web-56ccdf5c99" is progressing.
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
    creationTimestamp: '2026-12-25T18:46:39Z'
    generation: 1
    labels:
      app: web
      pod-template-hash: 56ccdf5c99
    name: web-56ccdf5c99
    namespace: static-released
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 33546c63-3100-4658-828e-ff341081cd09
    uid: 94f0e7a8-b02b-43f9-8c49-10d33c950548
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
- apiVersion: v1
  count: 7
  eventTime: null
  firstTimestamp: '2026-12-25T18:46:36Z'
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: aaa
    namespace: static-released
    resourceVersion: '1303'
    uid: a214979f-ab11-407f-b6bc-6a03b1d73db9
  kind: Event
  lastTimestamp: '2026-12-25T18:48:04Z'
  message: storageclass.storage.k8s.io "static-released" not found
  metadata:
    creationTimestamp: '2026-12-25T18:46:36Z'
    name: aaa.18f4938fc8ac1433
    namespace: static-released
    uid: 83e2b18b-6664-40eb-9af8-43c373340da1
  reason: ProvisioningFailed
  reportingComponent: persistentvolume-controller
  reportingInstance: ''
  source:
    component: persistentvolume-controller
  type: Warning
- apiVersion: v1
  count: 7
  eventTime: null
  firstTimestamp: '2026-12-25T18:46:39Z'
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data
    namespace: static-released
    resourceVersion: '1436'
    uid: 91281fe6-ba2f-48f0-9689-f7706149ed96
  kind: Event
  lastTimestamp: '2026-12-25T18:48:04Z'
  message: storageclass.storage.k8s.io "static-released" not found
  metadata:
    creationTimestamp: '2026-12-25T18:46:39Z'
    name: data.18f4939049dcd1be
    namespace: static-released
    uid: a09f8169-d191-48ae-9b4b-29d5b7441432
  reason: ProvisioningFailed
  reportingComponent: persistentvolume-controller
  reportingInstance: ''
  source:
    component: persistentvolume-controller
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:46:28.780630Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: p
    namespace: static-released
    resourceVersion: '940'
    uid: 0233ad7d-d38c-4c2c-9a27-c573cc47809e
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T18:46:28Z'
    name: p.18f4938ddfb6ada5
    namespace: static-released
    uid: e326d05d-12e8-4592-a154-f08b9a7a5b32
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:46:39.174269Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-56ccdf5c99-9jsnx
    namespace: static-released
    resourceVersion: '1441'
    uid: 80554f71-06e1-4e56-b270-292b7190f2bc
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T18:46:39Z'
    name: web-56ccdf5c99-9jsnx.18f493904b39046a
    namespace: static-released
    uid: 8f768d9d-b9c5-455a-9549-b1c6f495cec5
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T18:46:39.213246Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-56ccdf5c99-9jsnx
    namespace: static-released
    resourceVersion: '1443'
    uid: 80554f71-06e1-4e56-b270-292b7190f2bc
  kind: Event
  lastTimestamp: null
  message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T18:46:39Z'
    name: web-56ccdf5c99-9jsnx.18f493904d8bc624
    namespace: static-released
    uid: e8df5cf9-554d-4282-ab70-b98e5c8bc2ad
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  series:
    count: 2
    lastObservedTime: '2026-12-25T18:46:39.218069Z'
  source: {}
  type: Warning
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
