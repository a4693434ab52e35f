# Test cases: a kind, a manifest with one unknown field, and the field to suggest, if any. The test
# gives each manifest a name.

# Typos.
- [PersistentVolumeClaim, {spec: {accessMode: [ReadWriteOnce]}}, accessModes]
- [Pod, {spec: {containers: [{name: c, volumeMounts: [{name: v, mountpath: /v}]}]}}, mountPath]
- [Pod, {spec: {container: [{name: c}]}}, containers]
- [Pod, {spec: {volumes: [{name: v, efs: {}}]}}, null]

# Names that lack a word, or have one too many.
- [Pod, {spec: {volumes: [{name: v, secret: {name: s}}]}}, secretName]
- [Pod, {spec: {volumes: [{name: v, persistentVolumeClaim: {name: c}}]}}, claimName]
- [Pod, {spec: {volumes: [{name: v, persistentVolumeClaim: {claim: c}}]}}, claimName]
- [Pod, {spec: {volumes: [{name: v, configMap: {configMapName: m}}]}}, name]
- [Pod, {spec: {volumes: [{name: v, projected: {sources: [{secret: {secretName: s}}]}}]}}, name]
- [Pod, {spec: {containers: [{name: c, volumeMounts: [{name: v, path: /v}]}]}}, mountPath]
- [Pod, {spec: {containers: [{name: c, ports: [{port: 80}]}]}}, containerPort]
- [Deployment, {spec: {template: {spec: {volumes: [{name: v, secret: {name: s}}]}}}}, secretName]
- [Deployment, {spec: {selector: {labels: {a: b}}}}, matchLabels]
- [PersistentVolumeClaim, {spec: {storageClass: fast}}, storageClassName]
- [PersistentVolume, {spec: {reclaimPolicy: Retain}}, persistentVolumeReclaimPolicy]

# Fields in the wrong place.
- [Deployment, {strategy: {type: Recreate}}, spec.strategy]
- [Deployment, {spec: {volumes: [{name: v}], template: {spec: {}}}}, spec.template.spec.volumes]
- [Deployment, {spec: {template: {spec: {replicas: 2}}}}, spec.replicas]
- [Pod, {namespace: shop}, metadata.namespace]
- [Pod, {spec: {fsGroup: 1}}, spec.securityContext.fsGroup]
- [Pod, {spec: {containers: [{name: c, securityContext: {fsGroup: 1}}]}}, spec.securityContext.fsGroup]
- [Pod, {spec: {containers: [{name: c, volumes: [{name: v, emptyDir: {}}]}]}}, spec.volumes]
- [Pod, {spec: {containers: [{name: c}], volumeMounts: [{name: v}]}}, spec.containers.volumeMounts]
- [Pod, {spec: {initContainers: [{name: c, mountPath: /v}]}}, spec.initContainers.volumeMounts.mountPath]
- [Pod, {spec: {volumes: [{name: v, claimName: c}]}}, spec.volumes.persistentVolumeClaim.claimName]
- [Pod, {spec: {volumes: [{name: v, hostPath: null, path: /v}]}}, spec.volumes.hostPath.path]
- [Pod, {spec: {volumes: [{emptyDir: {name: v}}]}}, spec.volumes.name]
- [PersistentVolume, {spec: {nfs: {mountOptions: [hard]}}}, spec.mountOptions]
- [StatefulSet, {spec: {template: {spec: {volumeClaimTemplates: []}}}}, spec.volumeClaimTemplates]
- [StorageClass, {metadata: {provisioner: a}}, provisioner]

# Fields that have only their name in common with another.
- [Pod, {spec: {volumes: [{name: v, hostPath: {name: h}}]}}, null]
- [Pod, {spec: {volumes: [{name: v, path: /v}]}}, null]
- [Pod, {spec: {volumes: [{name: v, hostPath: {sizeLimit: 1Gi}}]}}, null]
- [Pod, {spec: {volumes: [{name: v, secret: {secretName: s, namespace: shop}}]}}, null]
- [Pod, {spec: {volumes: [{name: v, persistentVolumeClaim: {storageClassName: fast}}]}}, null]
- [Pod, {spec: {volumes: [{name: v, configMap: {name: m, kind: ConfigMap}}]}}, null]
- [Pod, {spec: {containers: [{name: c, volumes: ["data:/data"]}]}}, null]
- [Pod, {metadata: {example.com/a.name: b}}, null]
- [Deployment, {spec: {template: {spec: {volumes: [{name: v, emptyDir: {type: Memory}}]}}}}, null]
- [PersistentVolumeClaim, {spec: {name: data}}, null]
- [PersistentVolumeClaim, {spec: {storage: 1Gi}}, null]
- [PersistentVolumeClaim, {spec: {mode: ReadWriteOnce}}, null]
- [PersistentVolume, {spec: {name: data}}, null]
- [Service, {spec: {name: web}}, null]
