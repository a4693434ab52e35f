title: Every controller
description: The input of ../tests.rs.
placement:
  nodes:
    - {name: node-a, zone: zone-1}
    - {name: node-b, zone: zone-1}
    - {name: node-c, zone: zone-1, gvisor: true}
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      minReadySeconds: 25
      persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
            - name: db
              image: postgres:16
              env: [{name: POSTGRES_PASSWORD, value: example}]
              readinessProbe: {exec: {command: [pg_isready]}}
              volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPath: pgdata}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      progressDeadlineSeconds: 100
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          initContainers: [{name: init, image: busybox, command: [touch, /work/ready, /work/alive], volumeMounts: [{name: work, mountPath: /work}]}]
          containers:
            - name: web
              image: nginx
              lifecycle: {postStart: {exec: {command: [sleep, '3']}}}
              startupProbe: {exec: {command: ['true']}, initialDelaySeconds: 5}
              readinessProbe: {exec: {command: [cat, /work/ready]}}
              livenessProbe: {exec: {command: [cat, /work/alive]}}
              volumeMounts: [{name: work, mountPath: /work}, {name: settings, mountPath: /settings}]
          volumes:
            - {name: work, emptyDir: {sizeLimit: 1Mi}}
            - {name: settings, configMap: {name: settings}}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: settings}
    data: {color: red}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 80}]}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web}
    spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec:
          containers: [{name: agent, image: busybox, command: [sleep, infinity]}]
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: report}
    spec:
      schedule: '*/7 * * * *'
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          backoffLimit: 1
          template:
            spec:
              restartPolicy: Never
              containers: [{name: report, image: busybox, command: [sh, -c, 'sleep 40; false']}]
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: scratch}
    spec:
      containers: [{name: main, image: busybox, command: [sleep, infinity], volumeMounts: [{name: data, mountPath: /data}]}]
      volumes:
        - name: data
          ephemeral:
            volumeClaimTemplate:
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxTemplate
    metadata: {name: idle}
    spec:
      podTemplate:
        spec:
          runtimeClassName: gvisor
          containers: [{name: idle, image: busybox, command: [sleep, infinity]}]
    ---
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxWarmPool
    metadata: {name: pool}
    spec: {replicas: 1, sandboxTemplateRef: {name: idle}}
  claim.yaml: |
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxClaim
    metadata: {name: session}
    spec: {sandboxTemplateRef: {name: idle}}
setup:
  - kubectl apply -f app.yaml
  - sleep 1m
solution:
  # Probes, servers and limits
  - kubectl exec deploy/web -c web -- rm /work/ready; sleep 45
  - kubectl exec deploy/web -c web -- rm /work/alive; sleep 1m
  - kubectl exec deploy/web -c web -- dd if=/dev/zero of=/work/big bs=1M count=2; sleep 1
  - kubectl exec db-0 -- rm /var/lib/postgresql/data/postmaster.pid; sleep 90
  - kubectl patch configmap settings -p '{"data":{"color":"blue"}}'
  # Rollouts
  - kubectl rollout restart deployment web
  - kubectl set image deployment web web=NGINX; sleep 2m
  - kubectl rollout undo deployment web
  - kubectl patch deployment web -p '{"spec":{"strategy":{"type":"RollingUpdate"},"minReadySeconds":30}}'
  - kubectl scale deployment web --replicas=3
  - kubectl rollout restart statefulset db
  - kubectl scale statefulset db --replicas=3
  - kubectl scale statefulset db --replicas=1
  - kubectl rollout restart daemonset agent
  # Owners
  - kubectl patch pod db-0 --type=json -p '[{"op":"replace","path":"/metadata/ownerReferences/0/name","value":"typo"}]'; sleep 1m
  - kubectl run stray --image=nginx --labels=app=agent
  - kubectl label pod scratch app=agent
  - kubectl label pod db-0 app=other --overwrite
  - kubectl label pod db-0 app=db --overwrite
  - kubectl delete replicaset -l app=web --cascade=orphan --wait=false
  - kubectl delete statefulset db --cascade=orphan --wait=false
  - kubectl apply -f app.yaml
  - kubectl apply -f claim.yaml
  - kubectl scale sandbox --all --replicas=0
  - kubectl create job manual --from=cronjob/report
  - kubectl delete job --all --cascade=foreground --wait=false
  # Rejections
  - kubectl create quota pods --hard=pods=8
  - kubectl delete pod -l app=web --wait=false
  - kubectl delete pod -l app=agent --force
  - kubectl delete events --all > /dev/null
  - kubectl delete quota --all
  # Storage and nodes
  - kubectl delete pvc data-db-0 scratch-data --wait=false
  - kubectl delete pod db-0 --wait=false
  - kubectl delete pod scratch --wait=false
  - kubectl taint node node-b maintenance:NoSchedule
  - sim disconnect node-a; sleep 1m
  - sleep 8m
  - sim connect node-a
  - sim power-off node-b; sleep 1m
  - sim power-on node-b; sleep 1m
  - kubectl cordon node-a
