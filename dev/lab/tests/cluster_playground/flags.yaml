# What flags.rs needs to see each flag act: a command line whose outcome the flag changes.

# Every line starts from this state.
setup: |
  mkdir -p dir/below custom
  kubectl create deployment web --image=nginx --dry-run=client -o yaml > dir/web.yaml
  kubectl create deployment held --image=nginx --replicas=0 --dry-run=client -o yaml > dir/below/held.yaml
  kubectl create configmap new --dry-run=client -o yaml > new.yaml
  { cat new.yaml; echo 'unknown: field'; } > unknown.yaml
  { cat dir/web.yaml; echo 'unknown: field'; } > unknown-web.yaml
  kubectl create deployment web --image=nginx --replicas=2 --dry-run=client -o yaml > custom/web.yaml
  kubectl create deployment held --image=nginx --dry-run=client -o yaml > held.json
  echo 'resources: [web.yaml]' > custom/kustomization.yaml
  mkdir -p fresh/below fresh-custom; cp new.yaml fresh/below; cp new.yaml fresh-custom
  echo 'resources: [new.yaml]' > fresh-custom/kustomization.yaml
  mkdir nested; cp -r dir/below nested
  echo A=b > pairs; echo '{"metadata": {"labels": {"from": "file"}}}' > patch.json
  kubectl apply -f dir/web.yaml -f dir/below/held.yaml
  kubectl set image deployment web held nginx=nginx:1.27
  kubectl set image deployment web held nginx=nginx:1.28
  kubectl label deployment web set=old; kubectl annotate deployment web set=old
  kubectl taint node node-b set=old:NoSchedule
  kubectl create deployment stuck --image=nginx -- false
  kubectl create deployment other --image=nginx --replicas=0 -n kube-public
  kubectl create cronjob yearly --image=busybox --schedule='0 0 1 1 *'
  kubectl create pdb web --selector=app=web --min-available=1
  kubectl run pair --image=busybox --overrides='{"spec": {"nodeName": "node-c", "volumes": [{"name": "tmp", "emptyDir": {}}], "containers": [{"name": "one", "image": "busybox", "command": ["sh", "-c", "seq 3; sleep 1d"]}, {"name": "two", "image": "busybox", "command": ["sh", "-c", "date | tee /made; sleep 40"]}]}}'
  kubectl apply -f - <<EOF
  {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {nodeName: node-c, containers: [{name: main, image: nginx}]}}}}
  EOF
  kubectl cordon node-c
  sleep 50
  export KUBE_EDITOR='sed -i s/nginx:1.28/httpd/'

# The outcome of a line is its output and that of this.
observation: kubectl get all,cm,secret,pdb,quota,sa,ns,nodes -A -o json; cat copy

# A line with OBJECTS is tried with each of these.
selections: ['', deployment, deployment web, deployment --all, deployment absent, -f dir]

# The value of a flag, or of a flag of one verb. The default is `true`.
values:
  --cascade: orphan
  --container: two
  --containers: absent
  --dry-run: client
  --env: A=b
  --field-selector: metadata.name=web
  --filename: held.json
  --for: pod/pair
  --from: cronjob/yearly
  --from-env-file: pairs
  --from-file: pairs
  --from-literal: a=b
  --grace-period: '1'
  --hard: pods=9
  --image: httpd
  --image-pull-policy: IfNotPresent
  --kustomize: custom
  --label-columns: app
  --labels: a=b
  --max-unavailable: '1'
  --min-available: '1'
  --name: other
  --output: json
  --overrides: >-
    '{"spec": {"hostname": "other"}}'
  --patch: >-
    '{"spec": {"replicas": 3}}'
  --patch-file: patch.json
  --port: '81'
  --replicas: '3'
  --restart: Never
  --revision: '2'
  --schedule: "'0 1 1 1 *'"
  --scopes: BestEffort
  --selector: app=web
  --sort-by: .metadata.uid
  --subresource: scale
  --tail: '1'
  --target-port: '82'
  --template: "'{{.kind}}'"
  --timeout: 1s
  --to-revision: '1'
  --types: Warning
  --validate: 'false'
  --wait: 'false'
  cordon --selector: kubernetes.io/hostname=node-b
  create --filename: new.yaml
  create --kustomize: fresh-custom
  create poddisruptionbudget --selector: app=new
  drain --selector: kubernetes.io/hostname=node-b
  expose --type: NodePort
  patch --type: json
  rollout status --watch: 'false'
  taint --selector: kubernetes.io/hostname=node-b
  uncordon --selector: kubernetes.io/hostname=node-c
  wait --for: create

# What a verb needs besides the setup.
preparations:
  rollout resume: kubectl rollout pause deployment web held

# The lines of each verb, to which the flag is added.
verbs:
  annotate: &changes [OBJECTS a=b, deployment web set=new]
  api-resources: ['']
  apply: &files ['', -f dir, -f unknown-web.yaml]
  config set-context: ['']
  cordon: ['']
  cp: ['pair:/made copy']
  create: ['', -f new.yaml, -f fresh, -f unknown.yaml]
  create configmap: &named [new]
  create cronjob: ["new --image=busybox --schedule='0 0 1 1 *'"]
  create deployment: &image [new --image=nginx]
  create job: [new --image=busybox, new]
  create namespace: *named
  create poddisruptionbudget: [new --selector=a=b, new --selector=a=b --min-available=2]
  create quota: [new --hard=pods=8]
  create secret generic: *named
  create serviceaccount: *named
  delete: [OBJECTS, pod pair]
  describe: &objects [OBJECTS]
  diff: *files
  drain:
    - ''
    - node-a --timeout=1m
    - node-c --force --ignore-daemonsets
    - node-c --force --delete-emptydir-data
    - node-c --ignore-daemonsets --delete-emptydir-data
  edit: ['', -f nested]
  events: ['']
  exec: [pair -- cat /made, pair -- true, pair -c one -- sh, pair -c one -i -- ls /]
  explain: [pvc]
  expose: [OBJECTS --port=80]
  get: *objects
  label: *changes
  logs: ['', pair, pair -c two]
  patch:
    - OBJECTS -p {}
    - deployment web
    - deployment web -p []
    - >-
      deployment web -p '{"metadata": {"labels": {"a": "b"}}}'
  replace: *files
  rollout history: *objects
  rollout pause: *objects
  rollout restart: *objects
  rollout resume: *objects
  rollout status: [OBJECTS, deployment stuck]
  rollout undo: *objects
  run:
    - new --image=nginx
    - new --image=busybox --restart=Never -i -- ls /
    - new --image=busybox --restart=Never -- echo hello
    - new --image=busybox --restart=Never --attach -- echo hello
  scale: [OBJECTS --replicas=2]
  set env: [OBJECTS A=b]
  set image: [OBJECTS nginx=httpd]
  taint: [node a=b:NoSchedule, node node-b set=new:NoSchedule]
  uncordon: ['']
  version: ['']
  wait: ['OBJECTS --for=jsonpath={.kind}', deployment stuck --for=condition=Available]
  why: ['', pods]

# The flags that are accepted, but change nothing.
idle:
  # As in kubectl, a manifest that is made from flags has no unknown field.
  - create configmap --validate
  - create cronjob --validate
  - create deployment --validate
  - create job --validate
  - create namespace --validate
  - create poddisruptionbudget --validate
  - create quota --validate
  - create secret generic --validate
  - create serviceaccount --validate
  # Its help says so. Here a pod stops within seconds anyway.
  - drain --grace-period
  # It hides hints that the playground never prints.
  - run --quiet
