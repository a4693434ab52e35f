apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T20:04:09Z'
    generation: 2
    name: db
    namespace: seed-30082
    uid: 236359f9-a741-4e6a-af20-17f7f2a73a49
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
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
              cpu: 250m
              memory: 256Mi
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
          topologyKey: example.com/rack
          whenUnsatisfiable: DoNotSchedule
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-25T20:04:09Z'
      lastUpdateTime: '2026-12-25T20:04:11Z'
      message: ReplicaSet "db-6fff44cb5f" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-25T20:04:19Z'
      lastUpdateTime: '2026-12-25T20:04:19Z'
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: 'False'
      type: Available
    observedGeneration: 2
    readyReplicas: 1
    replicas: 2
    unavailableReplicas: 1
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T20:04:09Z'
    generation: 1
    name: web
    namespace: seed-30082
    uid: ed832998-3abf-4412-b180-805b513400ca
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      type: Recreate
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            requests:
              cpu: '3'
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
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: web-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T20:04:09Z'
      lastUpdateTime: '2026-12-25T20:04:11Z'
      message: ReplicaSet "web-55464ff967" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-25T20:04:15Z'
      lastUpdateTime: '2026-12-25T20:04:15Z'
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
      deployment.kubernetes.io/desired-replicas: '2'
      deployment.kubernetes.io/max-replicas: '3'
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T20:04:09Z'
    generation: 2
    labels:
      app: db
      pod-template-hash: 6fff44cb5f
    name: db-6fff44cb5f
    namespace: seed-30082
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: db
      uid: 236359f9-a741-4e6a-af20-17f7f2a73a49
    uid: fa598570-6d96-41b1-9a81-6a34ef863666
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: db
        pod-template-hash: 6fff44cb5f
    template:
      metadata:
        labels:
          app: db
          pod-template-hash: 6fff44cb5f
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            requests:
              cpu: 250m
              memory: 256Mi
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
          topologyKey: example.com/rack
          whenUnsatisfiable: DoNotSchedule
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: db-data
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 2
    observedGeneration: 2
    readyReplicas: 1
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: '1'
      deployment.kubernetes.io/max-replicas: '1'
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T20:04:09Z'
    generation: 1
    labels:
      app: web
      pod-template-hash: 55464ff967
    name: web-55464ff967
    namespace: seed-30082
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: ed832998-3abf-4412-b180-805b513400ca
    uid: 50c7e50f-3043-44f3-9dd6-6a6fd3aa8205
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: web
        pod-template-hash: 55464ff967
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: 55464ff967
      spec:
        containers:
        - image: app:1
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            requests:
              cpu: '3'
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
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: web-data
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T20:04:19Z'
    generateName: db-6fff44cb5f-
    generation: 1
    labels:
      app: db
      pod-template-hash: 6fff44cb5f
    name: db-6fff44cb5f-hwj25
    namespace: seed-30082
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-6fff44cb5f
      uid: fa598570-6d96-41b1-9a81-6a34ef863666
    uid: 70fbf231-7c63-4cad-9a23-1eca41edb45a
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        requests:
          cpu: 250m
          memory: 256Mi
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: db
      maxSkew: 1
      topologyKey: example.com/rack
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: db-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:19Z'
      message: '0/4 nodes are available: 1 node(s) didn''t match pod topology spread
        constraints, 3 node(s) didn''t match PersistentVolume''s node affinity. no
        new claims to deallocate, preemption: 0/4 nodes are available: 1 No preemption
        victims found for incoming pod, 3 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    generateName: db-6fff44cb5f-
    generation: 1
    labels:
      app: db
      pod-template-hash: 6fff44cb5f
    name: db-6fff44cb5f-r24vq
    namespace: seed-30082
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: db-6fff44cb5f
      uid: fa598570-6d96-41b1-9a81-6a34ef863666
    uid: afe68de2-73a8-46e6-b1a1-da3298b5c7fa
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        requests:
          cpu: 250m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node-30082d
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: db
      maxSkew: 1
      topologyKey: example.com/rack
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: db-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:11Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: null
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:11Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:11Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:10Z'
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
          startedAt: '2026-12-25T20:04:11Z'
    phase: Running
    qosClass: Burstable
    startTime: '2026-12-25T20:04:10Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T20:04:15Z'
    generateName: web-55464ff967-
    generation: 1
    labels:
      app: web
      pod-template-hash: 55464ff967
    name: web-55464ff967-fqcsc
    namespace: seed-30082
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-55464ff967
      uid: 50c7e50f-3043-44f3-9dd6-6a6fd3aa8205
    uid: 6f7e4470-96b4-4965-892a-78ed13e9e6a7
  spec:
    containers:
    - image: app:1
      imagePullPolicy: IfNotPresent
      name: app
      resources:
        requests:
          cpu: '3'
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
        claimName: web-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-25T20:04:15Z'
      message: '0/4 nodes are available: persistentvolumeclaim "web-data" not found.
        not found'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: few.csi.example
      volume.kubernetes.io/selected-node: node-30082d
      volume.kubernetes.io/storage-provisioner: few.csi.example
    creationTimestamp: '2026-12-25T20:04:09Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: db-data
    namespace: seed-30082
    uid: 40438ab8-b2fe-411d-8d9e-d690e7eebf70
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: disk-few
    volumeMode: Filesystem
    volumeName: pvc-40438ab8-b2fe-411d-8d9e-d690e7eebf70
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T20:04:19.590113Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: db-6fff44cb5f-hwj25
    namespace: seed-30082
    resourceVersion: '1648'
    uid: 70fbf231-7c63-4cad-9a23-1eca41edb45a
  kind: Event
  lastTimestamp: null
  message: '0/4 nodes are available: 1 node(s) didn''t match pod topology spread constraints,
    3 node(s) didn''t match PersistentVolume''s node affinity. no new claims to deallocate,
    preemption: 0/4 nodes are available: 1 No preemption victims found for incoming
    pod, 3 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: '2026-12-25T20:04:19Z'
    name: db-6fff44cb5f-hwj25.18f497cd61a759ad
    namespace: seed-30082
    uid: 827bdb29-7434-4dc8-8d96-c6a49428ffcb
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T20:04:15.042028Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-55464ff967-fqcsc
    namespace: seed-30082
    resourceVersion: '1612'
    uid: 6f7e4470-96b4-4965-892a-78ed13e9e6a7
  kind: Event
  lastTimestamp: null
  message: '0/4 nodes are available: persistentvolumeclaim "web-data" is being deleted.
    not found'
  metadata:
    creationTimestamp: '2026-12-25T20:04:15Z'
    name: web-55464ff967-fqcsc.18f497cc52911526
    namespace: seed-30082
    uid: 3b0c355e-5933-4f69-904c-5a58bcce8997
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: '2026-12-25T20:04:15.277830Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: web-55464ff967-fqcsc
    namespace: seed-30082
    resourceVersion: '1616'
    uid: 6f7e4470-96b4-4965-892a-78ed13e9e6a7
  kind: Event
  lastTimestamp: null
  message: '0/4 nodes are available: persistentvolumeclaim "web-data" not found. not
    found'
  metadata:
    creationTimestamp: '2026-12-25T20:04:15Z'
    name: web-55464ff967-fqcsc.18f497cc609f1fef
    namespace: seed-30082
    uid: 7c6711a8-ee50-47fe-b6d2-39a30aca1904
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
    creationTimestamp: '2026-12-25T20:04:09Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-30082a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-30082a
    uid: 72b2edf7-279c-4180-af81-435d7caafbac
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T20:04:09Z'
      lastTransitionTime: '2026-12-25T20:04:09Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T20:04:09Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: node-30082b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-1
    name: node-30082b
    uid: c0ac74f1-df09-4194-a26e-4e9401a2d545
  spec: {}
  status:
    allocatable:
      cpu: '8'
      memory: 8Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T20:04:15Z'
      lastTransitionTime: '2026-12-25T20:04:09Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T20:04:09Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-1
      kubernetes.io/hostname: node-30082c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-2
    name: node-30082c
    uid: 3abbe21f-220a-455b-aaa3-eed94ead6cbc
  spec: {}
  status:
    allocatable:
      cpu: '4'
      example.com/gpu: '2'
      memory: 4Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T20:04:09Z'
      lastTransitionTime: '2026-12-25T20:04:09Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T20:04:09Z'
    labels:
      beta.kubernetes.io/os: linux
      example.com/rack: rack-2
      kubernetes.io/hostname: node-30082d
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zone-3
    name: node-30082d
    uid: 2904300b-a5a6-470c-aa0b-06095ca14d66
  spec: {}
  status:
    allocatable:
      cpu: '8'
      example.com/gpu: '2'
      memory: 8Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-25T20:04:10Z'
      lastTransitionTime: '2026-12-25T20:04:09Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    volumesAttached:
    - devicePath: ''
      name: kubernetes.io/csi/few.csi.example^vol-40438ab8
    volumesInUse:
    - kubernetes.io/csi/few.csi.example^vol-40438ab8
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: few.csi.example
    creationTimestamp: '2026-12-25T20:04:09Z'
    finalizers:
    - external-attacher/few-csi-example
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-40438ab8-b2fe-411d-8d9e-d690e7eebf70
    uid: 8b702de5-03e7-4dcb-8147-975baf4c9c3f
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: db-data
      namespace: seed-30082
      uid: 40438ab8-b2fe-411d-8d9e-d690e7eebf70
    csi:
      driver: few.csi.example
      volumeHandle: vol-40438ab8
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zone-3
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk-few
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T20:04:09Z'
    phase: Bound
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T20:04:10Z'
    finalizers:
    - external-attacher/few-csi-example
    name: csi-4f7148809be815f3b4247e07a64c7724e92bec5e4a9d976fde9ef46c87cbcebb
    uid: 6b4ec164-80b7-48e6-ac30-e252b8b8803a
  spec:
    attacher: few.csi.example
    nodeName: node-30082d
    source:
      persistentVolumeName: pvc-40438ab8-b2fe-411d-8d9e-d690e7eebf70
  status:
    attached: true
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: disk
    uid: 8d667597-0f02-40a9-8620-fe597074e735
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: disk-few
    uid: f2e6ce13-7638-41c3-95f1-962fcd187d81
  provisioner: few.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: node-30082a
    uid: 3d9e02a0-f552-423d-aa91-87bc7c06d77e
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-30082a
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-30082a
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-30082a
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-30082a
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: node-30082b
    uid: 4baad4fc-8435-4acd-8614-13d95350a28c
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-30082b
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-30082b
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-30082b
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-30082b
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: node-30082c
    uid: 52b03ab7-81e8-4d3c-9bde-29be2bc9b161
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-30082c
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-30082c
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-30082c
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-30082c
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata:
    creationTimestamp: '2026-12-25T20:04:09Z'
    name: node-30082d
    uid: 5f60a4ad-44ff-487b-bdfc-1b5da5231939
  spec:
    drivers:
    - allocatable:
        count: 25
      name: disk.csi.example
      nodeID: node-30082d
      topologyKeys:
      - topology.kubernetes.io/zone
    - allocatable:
        count: 2
      name: few.csi.example
      nodeID: node-30082d
      topologyKeys:
      - topology.kubernetes.io/zone
    - name: share.csi.example
      nodeID: node-30082d
      topologyKeys: null
    - name: local.csi.example
      nodeID: node-30082d
      topologyKeys:
      - kubernetes.io/hostname
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata:
    creationTimestamp: '2026-12-25T20:02:11Z'
    name: disk.csi.example
    uid: e27d694f-3f96-4ba2-a83f-7dd11b3d8979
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
