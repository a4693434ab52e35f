# What the answers of the playground and of a real cluster may differ in.
#
# A rule removes lines from the answers to the commands that match `of`. Each of its `lines` is a
# regular expression for the start of one or more lines, after the replacements of `generated`. An
# object has a line for each field, such as `.spec.ports[].name: "http"`.

# What the playground leaves out on purpose. "Limits" in docs/playground.md sums this up.
leftOut:
  # The volume with the token of a ServiceAccount, which would be in every pod and hide its own.
  - of: ' pod '
    lines:
      - '/var/run/secrets/kubernetes.io/serviceaccount from'
      - 'kube-api-access-HASH:(\n.*){5}'
      - '.*mountPath: "/var/run/secrets/kubernetes.io/serviceaccount"(\n.*){2}'
      - '.*name: "kube-api-access-HASH"(\n.*projected.*)+'
  # What only a real image or a real machine has.
  - of: ' pod '
    lines: ['Image ID:', '.*\.imageID:']
  - of: ' node '
    lines:
      - 'Lease:(\n.*){3}'
      - '(Memory|Disk|PID)Pressure '
      - '(.*conditions.*\n){5}.*type: "\w+Pressure"'
      - '(Machine ID|System UUID|Boot ID|OS Image|Operating System|Architecture):'
      - '(Kernel|Container Runtime|Kube-Proxy) Version:'
      - '\.status\.(daemonEndpoints|nodeInfo\.\w+: "")'
  # The finalizer of a VolumeAttributesClass, which no PVC can use here.
  - of: get volumeattributesclass
    lines: ['\.metadata\.finalizers\[\]: "kubernetes.io/vac-']
  # What controllers note for themselves.
  - of: ' (pod|node|daemonset|controllerrevision|endpoints|endpointslice) '
    lines:
      - '.*controller.kubernetes.io/hash'
      - '.*\$patch'
      - '.*kubernetes.io/managed-by'
      - '.*(template.generation|kubernetes.io/ttl|last-change-trigger-time)'
  - of: get endpointslice
    lines: ['\.metadata\.generat(eName|ion)', '\.ports\[\]\.name: ""']
  - of: get (controllerrevision|pod \w+-0)
    lines: ['.*last-applied-configuration', '\.metadata\.generateName']
  - of: get event
    lines: ['\.involvedObject\.resourceVersion']
  - of: describe event
    lines: ['Event Time:']
  - of: ' -o json'
    lines:
      - '\.status\.(collisionCount|fullyLabeledReplicas|terminating|uncountedTerminatedPods)'
      - '\.status\.conditions\[\]\.(lastProbeTime|observedGeneration|message: "")'
      - '\.status\.loadBalancer: \{\}'
  # The difference between two versions of a pod, which follows the refusal to update it.
  - of: describe statefulset
    lines: ['[-+@"{}]']
  # The condition that a Job has while its last pods stop.
  - of: get job
    lines: ['(.*conditions.*\n){4}.*type: "SuccessCriteriaMet"']
  # The sentence that explains each scope of a quota.
  - of: describe (namespace|resourcequota)
    lines: ['\* Matches all pods']

# What is removed from both sides.
notComparable:
  # These kinds are only stored. The playground lists all of their fields instead of summing them up.
  - of: describe (ingress|serviceaccount|(cluster)?role(binding)?)
    lines: ['']
  # The lab's fake kubelets and drivers differ from real ones, and its nodes from the playground's.
  - of: ' pod '
    lines: ['Container ID:', '.*\.containerID:', '(Started|.*terminated\.startedAt):']
  # The order of the finalizers depends on the sidecars. The JSON has them sorted, and is compared.
  - of: describe pv
    lines: ['Finalizers: .*external-']
  - of: get pv
    lines: ['\.spec\.claimRef\.resourceVersion']
  - of: ' node '
    lines: ['.*(kubernetes.io/arch|topology\.(\w+\.csi|gke)\.)', '(InternalIP|ephemeral-storage):', '\.status\.(addresses|\w+\.ephemeral-storage)']
  - of: ' node '
    lines: ['.*lab/power', '\.spec\.taints\[\]\.timeAdded']
  - of: ' csinode '
    lines: ['Allocatables:\nCount', '.*allocatable\.count']
  # Only the lab has the first of these drivers, and only the playground the others.
  - of: ' csinode '
    lines:
      - '((few|ebs|pd|cinder)\.csi|disk\.csi\.azure).*\nNode ID.*(\nTopology Keys)?'
      - '.*"((few|ebs|pd|cinder)\.csi|disk\.csi\.azure).*\n.*nodeID.*(\n.*topologyKeys)?'
  # The real event lacks the UID of its pod, so `describe` misses it. `get events` is compared.
  - of: describe pod
    lines: ['Normal TaintManagerEviction']
  # The playground creates a ReplicaSet empty and then scales it.
  - of: get replicaset
    lines: ['\.(metadata\.generation|status\.observedGeneration)']
  # Each of these occurs twice, and the playground leaves out one.
  - of: describe event|get deployment
    lines: ['Resource Version:', '.*lastUpdateTime']

# Likewise, but whether these events happen depends on which controller is faster. Unlike the rules
# above, the recording does not have to need them.
races:
  - of: describe (pod everything|pvc (site|data-db-0|everything-raw)|replicaset|node|pdb)
    lines:
      # The scheduler may count its second attempt as a repetition of the first, which lacked the
      # ephemeral volume. The pod's condition has the last message, and is compared.
      - 'Warning FailedScheduling'
      - 'Normal (WaitForFirstConsumer|RegisteredNode|NoPods)'
      - '.*combined from similar events'

# Regular expressions for what differs in each run, and their replacements, in order.
generated:
  - ['(?m)^ +| +$', '']
  - [' +', ' ']
  # Each item of a list gets a line of its own, so that a rule can remove the first or all of them.
  - ['(?m)^(Labels|Annotations|Events):( <none>\n| |\nType Reason.*\n.*\n)', "$1:\n"]
  - ['\w{3}, \d\d \w{3} 2\d{3} [\d:]{8} \+0000|2\d{3}-\d\d-\d\dT[\d:.]+Z', TIME]
  - ['(?m)^(Normal|Warning) (\w+) \w+( \(x\d+ over \w+\))?', '$1 $2']
  - ['(?m)(lasts |^Duration: |%\) )\d+[smh]\w*', '${1}AGE']
  - ['(?m)(resourceVersion:|Resource Version:) .*', '$1 VERSION']
  - ['pvc-[0-9a-f-]{36}|\bpv-\d+', PV]
  - ['[0-9a-f]{8}-[0-9a-f-]{27}', UID]
  - ['_csi-controller-0_lab', '']
  - ['\b(csi|vol)-(\w{8,}|PV-node-\w)', '$1-ID']
  - ['\b([bcdfghj-np-tv-xz24-9]{5}([bcdfghj-np-tv-xz24-9]{3,5})?|[0-9a-f]{16})\b', HASH]
  - ['192\.0\.2\.\d+', NODE-IP]
  - ['10\.244\.\d+\.\d+', POD-IP]
  - ['10\.96\.\d+\.\d+', SERVICE-IP]
  # The scheduler says this about dynamic resource allocation, which the playground lacks.
  - ['no new claims to deallocate, ', '']
  # The Deployment controller reports progress when it sees `updatedReplicas` rise. In a rollout of
  # one pod, that count goes from 1 to 0 and back to 1. If the ReplicaSet controller creates the pod
  # before the 0 is recorded, the `Progressing` condition keeps its earlier reason and message.
  - [NewReplicaSetCreated, ReplicaSetUpdated]
  - ['Created new replica set (\\"[\w-]+\\")', 'ReplicaSet $1 is progressing.']
