# The starting state of the random sessions, and in `solution` the commands that they draw from.
# `<a|b>` is a random choice, and `¦` is a pipe.
# The real scheduler breaks ties at random, so each pod fits one node.
title: Random commands
description: ''
files:
  web.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, labels: {app: web}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, labels: {app: web}}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-a}
          containers: [{name: web, image: 'web:1'}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  db.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db, labels: {app: db}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          nodeSelector: {topology.kubernetes.io/zone: zone-2}
          containers: [{name: db, image: 'db:1'}, {name: backup, image: 'backup:1'}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  tool.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive}
    spec:
      storageClassName: manual
      capacity: {storage: 5Gi}
      accessModes: [ReadWriteMany]
      nfs: {server: nfs.example, path: /archive}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec: {storageClassName: manual, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: tool}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-b}
      containers: [{name: tool, image: 'tool:1'}]
      volumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]
  pdb.yaml: |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web}
    spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: report}
    spec:
      completions: 2
      backoffLimit: 0
      template:
        metadata: {annotations: {lab/exit-code: '0'}}
        spec:
          restartPolicy: Never
          nodeSelector: {kubernetes.io/hostname: node-a}
          containers: [{name: report, image: busybox, command: [sh, -c, 'exit 0']}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
setup:
  - kubectl apply -f web.yaml
  - kubectl apply -f db.yaml
solution:
  - kubectl apply -f <web|db|tool|pdb>.yaml
  - kubectl <apply|create> -f <web|db|tool|pdb>.yaml
  - kubectl delete -f <web|db|tool|pdb>.yaml --wait=false
  - kubectl delete pod <db-0|db-1|tool|-l app=web> <|--force>
  - kubectl delete pvc <data|archive|data-db-0|data-db-1> --wait=false
  - kubectl delete pv <pv-1|pv-2|archive> --wait=false
  - kubectl delete <deploy web|sts db|sts db --cascade=orphan>
  - kubectl scale <deploy/web|sts db> --replicas=<0|1|2|3>
  - kubectl rollout <restart|undo|status --timeout=3s> <deploy/web|sts/db>
  - kubectl <cordon|uncordon> node-<a|b|c|x>
  - kubectl drain node-<a|b|c> <|--force|--disable-eviction>
  - kubectl taint node node-<a|b|c> <team=db:NoSchedule|team:NoExecute|team:NoExecute-|team=web:NoSchedule --overwrite|team->
  - kubectl patch pv <pv-1|pv-2|pv-3> -p '{"spec":{"persistentVolumeReclaimPolicy":"<Retain|Delete|Keep>"}}'
  - kubectl patch pv <pv-1|pv-2|archive> --type=json -p '[{"op":"test","path":"/status/phase","value":"Released"},{"op":"remove","path":"/spec/claimRef<|/uid>"}]'
  - kubectl patch pvc <data|archive|data-db-1> -p '{"spec":{<"resources":{"requests":{"storage":"2Gi"}}|"resources":{"requests":{"storage":"1Mi"}}|"storageClassName":"share">}}'
  - kubectl patch deploy web -p '{"spec":{"strategy":{"type":"Recreate"<|,"rollingUpdate":null>}}}'
  - kubectl patch deploy web -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-<a|b|c>"}}}}}'
  - kubectl patch sts db -p '{"spec":{<"serviceName":"db"|"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"}|"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}>}}'
  - kubectl patch sc disk -p '{<"allowVolumeExpansion":false|"reclaimPolicy":"Retain">}'
  - kubectl <get|describe> <po/db-1|pvc archive|pdb web|sts,deploy -l app=db>
  - kubectl <apply|create|replace|delete --wait=false|delete --wait=false --cascade=orphan> -f job.yaml
  - sed "s/exit 0/exit 1/; s/'0'/'1'/" job.yaml ¦ kubectl apply -f -
  - kubectl delete <deploy web|sts db> --cascade=<orphan|foreground> --wait=false
  - kubectl delete rs -l app=web --wait=false
  - kubectl delete sc <disk|share>
  - kubectl patch <pvc data|pvc data-db-0|pv pv-1|pv archive|pod tool> <|--type=merge> -p '{"metadata":{"finalizers":<null|[]|["example.com/hold"]>}}'
  - kubectl delete <pvc data|pv pv-1|pv pv-2|pvc archive|pv archive> --wait=false && kubectl patch <pvc data|pv pv-1|pv pv-2|pvc archive|pv archive> -p '{"metadata":{"finalizers":null}}'
  - kubectl patch pv <archive|pv-1> -p '{"spec":{<"accessModes":["ReadWriteOnce","ReadOnlyMany"]|"capacity":{"storage":"7Gi"}|"storageClassName":"other">}}'
  - kubectl get <pv archive|pvc data|deploy web|sts db|pod tool> -o yaml ¦ kubectl <apply|replace> -f -
  - KUBE_EDITOR='sed -i <s/Policy:.Delete/Policy:\ Retain/|/claimRef:/,/uid:/d>' kubectl edit pv <pv-1|archive>
  - kubectl set image <deploy/web web|sts/db db|sts/db none|pod/tool tool>=<app:2|app:3>
  - kubectl patch sts db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":<0|1|2>}}}}'
  - kubectl label <pod tool|pv archive|node node-b> <app=web|app=db --overwrite|app->
  - kubectl run probe --image=probe:1 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-<b|c>"}}}'
  - kubectl create <configmap settings --from-literal=a=1|secret generic login --from-literal=a=1|serviceaccount backup> --dry-run=<client|server>
  - kubectl rollout history <deploy/web|sts/db> <|--revision=2>
  - kubectl rollout <pause|resume> deploy/web
  - kubectl scale rs -l app=web --replicas=<0|2>
  - kubectl delete rs -l app=web --cascade=orphan
  - kubectl label pod <-l app=web|db-1> app=loose --overwrite
  - kubectl patch sts db -p '{"spec":{<"ordinals":{"start":1}|"updateStrategy":{"type":"OnDelete","rollingUpdate":null}>}}'
  - kubectl create pdb db --selector=app=db <--min-available=50%|--max-unavailable=1>
