# No node takes this pod. It is created last, so that the scheduler's message has every reason.
apiVersion: v1
kind: Pod
metadata:
  name: everything
  labels: {app: everything}
  annotations: {lines: "one\ntwo\n", short: text}
spec:
  nodeSelector: {disk: tape}
  securityContext: {seccompProfile: {type: RuntimeDefault}}
  tolerations:
    - {key: tape, value: slow, effect: NoSchedule}
    - {key: dedicated, operator: Exists}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: everything}}}
  initContainers:
    - {name: prepare, image: busybox, command: [sh, -c], args: ["echo one\necho two"], volumeMounts: [{name: scratch, mountPath: /scratch}]}
  containers:
    - name: main
      image: nginx
      ports: [{containerPort: 80, hostPort: 8080}, {name: tls, containerPort: 443}]
      resources: {requests: {cpu: 100m}, limits: {cpu: '1', memory: 64Mi}}
      livenessProbe: {httpGet: {path: /health, port: 80}}
      readinessProbe: {exec: {command: [cat, /ready]}, initialDelaySeconds: 5}
      startupProbe: {tcpSocket: {port: tls}}
      envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login, optional: true}, prefix: DB_}]
      env:
        - {name: PLAIN, value: text}
        - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
        - {name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password, optional: true}}}
      volumeMounts:
        - {name: settings, mountPath: /etc/mode, subPath: mode, readOnly: true}
        - {name: scratch, mountPath: /cache}
      volumeDevices: [{name: raw, devicePath: /dev/raw}]
  volumes:
    - {name: scratch, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
    - {name: settings, configMap: {name: settings}}
    - {name: login, secret: {secretName: login, optional: true}}
    - {name: about, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
    - {name: both, projected: {sources: [{secret: {name: login}}, {configMap: {name: settings}}]}}
    - {name: export, nfs: {server: 10.0.0.3, path: /export, readOnly: true}}
    - name: raw
      ephemeral:
        volumeClaimTemplate:
          metadata: {labels: {kind: raw}}
          spec: {accessModes: [ReadWriteOnce], volumeMode: Block, storageClassName: disk, resources: {requests: {storage: 1Gi}}}
