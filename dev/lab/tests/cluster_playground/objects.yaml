# The objects that session.yaml compares. Between them, they should have every field that `describe`
# prints. Each pod names its node, so that the scheduler has no choice.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: site, labels: {tier: front}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, version: old}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-a}
      containers:
        - {name: main, image: nginx, ports: [{name: http, containerPort: 80}], volumeMounts: [{name: site, mountPath: /site}]}
      volumes: [{name: site, persistentVolumeClaim: {claimName: site}}]
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 8080, targetPort: http, nodePort: 30080}]}
---
apiVersion: v1
kind: Service
metadata: {name: nobody}
spec: {selector: {app: nobody}, ports: [{name: one, port: 1}, {name: two, port: 2}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{name: http, port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchExpressions: [{key: app, operator: In, values: [db, database]}]}
  template:
    metadata: {labels: {app: db}, annotations: {owner: sales}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-c}
      containers: [{name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data, labels: {tier: back}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-c}
      tolerations: [{key: tape, operator: Exists}]
      containers:
        - name: main
          image: nginx
          resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 2Gi}}
          volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
      volumes: [{name: logs, hostPath: {path: /var/log}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  activeDeadlineSeconds: 3600
  ttlSecondsAfterFinished: 3600
  template:
    metadata: {annotations: {lab/exit-code: '0'}}
    spec:
      restartPolicy: Never
      nodeSelector: {kubernetes.io/hostname: node-b}
      containers: [{name: main, image: busybox, command: ['true'], volumeMounts: [{name: tmp, mountPath: /tmp}]}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: 0 3 * * *
  suspend: true
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          serviceAccountName: robot
          containers: [{name: main, image: busybox}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: clone}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  dataSource: {kind: PersistentVolumeClaim, name: site}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: growing}
spec: {storageClassName: disk-immediate, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: leaving}
spec: {storageClassName: by-hand, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: unmatched}
spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Ti}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: nfs}
spec:
  storageClassName: by-hand
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany, ReadOnlyMany]
  mountOptions: [ro]
  nfs: {server: 10.0.0.3, path: /export}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local, labels: {disk: ssd}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /mnt/ssd}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-a, node-b]}, {key: ssd, operator: Exists}]
        - matchExpressions: [{key: disk, operator: NotIn, values: [tape]}]
---
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: host}, spec: {<<: &small {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}, hostPath: {path: /srv, type: Directory}}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: csi}, spec: {<<: *small, csi: {driver: share.csi.example, volumeHandle: one, fsType: xfs, volumeAttributes: {server: nas, share: /one}}}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: aws}, spec: {<<: *small, awsElasticBlockStore: {volumeID: vol-1, fsType: ext4}}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: gce}, spec: {<<: *small, gcePersistentDisk: {pdName: one}}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: cinder}, spec: {<<: *small, cinder: {volumeID: one}}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: azure}, spec: {<<: *small, azureDisk: {kind: Managed, diskName: one, diskURI: /subscriptions/0/resourceGroups/a/providers/Microsoft.Compute/disks/one}}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: zonal}
provisioner: disk.csi.example
parameters: {fsType: xfs, tier: fast}
mountOptions: [rw, noatime]
reclaimPolicy: Retain
allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [zone-1, zone-2]}]}]
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: fast}, driverName: disk.csi.example, parameters: {iops: '4000'}}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: tape.csi.example}, spec: {attachRequired: false}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mode: live, motd: "one\ntwo\n"}, binaryData: {logo: AAEC}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2, user: admin}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}, imagePullSecrets: [{name: login}, {name: absent}]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: leader}, spec: {holderIdentity: db-0}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {defaultBackend: {service: {name: web, port: {number: 8080}}}}
---
apiVersion: v1
kind: List
items:
  - {apiVersion: &rbac rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: &rules [{apiGroups: [''], resources: [pods], verbs: [get]}]}
  - {apiVersion: *rbac, kind: ClusterRole, metadata: {name: reader}, rules: *rules}
  - {apiVersion: *rbac, kind: RoleBinding, metadata: {name: reader}, roleRef: &role {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}, subjects: &robot [{kind: ServiceAccount, name: robot, namespace: default}]}
  - {apiVersion: *rbac, kind: ClusterRoleBinding, metadata: {name: reader}, roleRef: *role, subjects: *robot}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: storage, namespace: shop}, spec: {hard: {persistentvolumeclaims: '2', requests.storage: 5Gi}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: idle, namespace: shop}, spec: {hard: {pods: '0'}, scopes: [NotTerminating, BestEffort]}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: sizes, namespace: shop}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 2Gi}}]}}
---
# The quota keeps it from creating its pod.
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: refused, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: refused}}
  template: {metadata: {labels: {app: refused}}, spec: {containers: [{name: main, image: nginx}]}}
