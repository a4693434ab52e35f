# What is typed on both sides. After a change, record the real answers again (see main.rs).

# Leaves a rollout stuck on its volume, a PVC Terminating, one half expanded, and a PV Released.
setup:
  - kubectl apply -f objects.yaml
  - kubectl wait --timeout=3m --for=condition=Available deployment/web
  - kubectl wait --timeout=3m --for=condition=Ready pod/db-0
  - kubectl wait --timeout=3m --for=condition=Complete job/report
  - kubectl wait --timeout=3m --for=jsonpath={.status.phase}=Bound pvc/growing pvc/leaving
  - >-
    kubectl patch deployment web -p '{"spec": {"template": {"metadata": {"labels": {"version": "new"}},
    "spec": {"nodeSelector": {"kubernetes.io/hostname": "node-b"}}}}}'
  - >-
    kubectl patch pvc growing -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
  - kubectl scale replicaset refused -n shop --replicas=1
  - kubectl delete pvc leaving
  - kubectl delete pvc data-db-0 --wait=false
  - kubectl taint node node-c tape=slow:NoSchedule
  - kubectl cordon node-c
  - sleep 5
  - kubectl apply -f unschedulable.yaml
  - sleep 40

# Each selects one object, for `describe` and for `get -o json`.
objects:
  - pod -l version=old
  - pod -l version=new
  - pod -l app=agent
  - pod -l job-name=report
  - pod db-0
  - pod everything
  - pvc site
  - pvc data-db-0
  - pvc everything-raw
  - pvc clone
  - pvc growing
  - pvc unmatched
  - pv $(kubectl get pvc site -o jsonpath={.spec.volumeName})
  - pv nfs
  - pv local
  - pv host
  - pv csi
  - pv aws
  - pv gce
  - pv cinder
  - pv azure
  - storageclass zonal
  - volumeattributesclass fast
  - volumeattachment $(kubectl get volumeattachments -o jsonpath='{.items[?(@.spec.nodeName=="node-a")].metadata.name}')
  - csidriver tape.csi.example
  - csinode node-c
  - node node-c
  - deployment web
  - replicaset -l version=new
  - replicaset refused -n shop
  - statefulset db
  - controllerrevision -l app=db
  - daemonset agent
  - job report
  - cronjob backup
  - pdb db
  - service web
  - service db
  - service nobody
  - endpoints web
  - endpoints db
  - endpoints nobody
  - endpointslice -l kubernetes.io/service-name=web
  - endpointslice -l kubernetes.io/service-name=db
  - endpointslice -l kubernetes.io/service-name=nobody
  - namespace shop
  - namespace kube-public
  - resourcequota storage -n shop
  - resourcequota idle -n shop
  - limitrange sizes -n shop
  - configmap settings
  - secret login
  - serviceaccount robot
  - lease leader
  - event $(kubectl get events --field-selector reason=FailedAttachVolume -o jsonpath={.items[0].metadata.name})
  - ingress web
  - role reader
  - clusterrole reader
  - rolebinding reader
  - clusterrolebinding reader

# Their exit codes and all that they print are compared.
commands: []

# The kinds that the lab does not serve, or that only a scenario has.
otherKinds: [CustomResourceDefinition, RuntimeClass, VolumeSnapshot, VolumeSnapshotClass, VolumeSnapshotContent]

# A file gets each of these faults, in the second of three Deployments: what to replace, and by what.
faults:
  - [replicas, replics]
  - ['replicas: 0', 'replicas: none']
  - ['replicas: 0', 'replicas: -1']
  - [apps/v1, extensions/v1beta1]
  - ['kind: Deployment', 'kind: Deploymen']
  - ['kind: Deployment,', '']
  - ['name: second', 'name: second, namespace: shop']
  - ['spec: {', 'spec: [']
  - ['name: second', 'name: second, labels: {a: 1}']

# Each is run with `-f` and each such file, and one without the second, while its first and its third Deployment exist.
verbs:
  - annotate a=b
  - apply
  - apply --validate=false
  - create --dry-run=client
  - delete
  - describe
  - diff
  - get
  - label a=b
  - patch -p {}
  - replace
  - replace --force
  - rollout history
  - rollout pause
  - rollout restart
  - rollout status
  - scale --replicas=0
  - set env A=b
  - set image main=busybox
  - wait --for=jsonpath={.kind}=Deployment
