placement:
  nodes:
    - {name: node-a, zone: zone-1, gvisor: true}
    - {name: node-b, zone: zone-1, gvisor: true}
    - {name: node-c, zone: zone-1}
files:
  app.yaml: |
    # Idle agents. Their /work is an emptyDir that also shows what the node mounts in it later.
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxTemplate
    metadata:
      name: agent
    spec:
      podTemplate:
        metadata:
          annotations:
            dev.gvisor.empty-dir.work.force-shared: "true"
        spec:
          runtimeClassName: gvisor
          securityContext: {runAsUser: 1000, runAsGroup: 1000}
          containers:
            - name: agent
              image: busybox
              command:
                - sh
                - -c
                - |
                  # Works in /work/data for as long as /work/.ready exists.
                  until [ -f /work/.ready ]; do sleep 0.1; done
                  cd /work/data && echo "hello from $HOSTNAME" >> notes.txt && echo working
                  while [ -f /work/.ready ]; do sleep 0.1; done
                  echo "bye from $HOSTNAME" >> /work/data/notes.txt
                  cd /; echo stopped; sleep infinity
              volumeMounts:
                - {name: work, mountPath: /work, mountPropagation: HostToContainer}
          volumes:
            - {name: work, emptyDir: {}}
    ---
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxWarmPool
    metadata:
      name: pool
    spec:
      replicas: 2
      sandboxTemplateRef: {name: agent}
    ---
    # No pod refers to this PVC.
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: notes
    spec:
      accessModes: [ReadWriteMany]
      storageClassName: volume-pool-sc
      resources:
        requests:
          storage: 1Gi
    ---
    # A way into the mount namespace of each gVisor node.
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: mounter
    spec:
      selector:
        matchLabels: {app: mounter}
      template:
        metadata:
          labels: {app: mounter}
        spec:
          hostPID: true
          nodeSelector: {sandbox.gke.io/runtime: gvisor}
          tolerations:
            - {key: sandbox.gke.io/runtime, operator: Exists}
          containers:
            - name: mounter
              image: debian
              command: [sleep, infinity]
              securityContext: {privileged: true}
  claim.yaml: |
    apiVersion: extensions.agents.x-k8s.io/v1alpha1
    kind: SandboxClaim
    metadata:
      name: session-1
      finalizers: [example.com/unmount-first]
    spec:
      sandboxTemplateRef: {name: agent}
  on-node.sh: |
    # sh on-node.sh CLAIM COMMAND
    # Runs COMMAND on the node of the claim's pod, in the directory of its emptyDir.
    set -eu
    pod=$(kubectl get sandboxclaim "$1" -o jsonpath='{.status.sandbox.name}')
    uid=$(kubectl get pod "$pod" -o jsonpath='{.metadata.uid}')
    node=$(kubectl get pod "$pod" -o jsonpath='{.spec.nodeName}')
    mounter=$(kubectl get pods -l app=mounter --field-selector spec.nodeName=$node -o name)
    kubectl exec $mounter -- nsenter -t 1 -m sh -c \
      "cd /var/lib/kubelet/pods/$uid/volumes/kubernetes.io~empty-dir/work && $2"
  bind.sh: |
    # sh bind.sh CLAIM
    # Mounts the volume of the PVC notes in the claim's running pod, and starts its agent.
    set -eu
    pv=$(kubectl get pvc notes -o jsonpath='{.spec.volumeName}')
    share=$(kubectl get pv "$pv" -o jsonpath='{.spec.csi.volumeAttributes.ip}:/{.spec.csi.volumeAttributes.volume}')
    sh on-node.sh "$1" "mkdir -p data && mount -t nfs $share data && chown 1000:1000 data && touch .ready"
