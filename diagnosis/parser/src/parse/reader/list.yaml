apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      "123": 'it''s'
      ? example.com/a-key-that-is-too-long
      : value
      script: |
        a && b

        ...
        	“quoted”
    creationTimestamp: "2026-03-09T11:40:00Z"
    labels: {}
    name: web-0
    namespace: shop
  spec:
    containers:
    - args:
      - --flag
      - - nested
      - a long argument that
        is folded
      - ""
      - null
      name: app
    - command: 'a: b'
      name: second # comment
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data
  status:
    conditions:
    - message: '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes
        are available: 3 No preemption victims found for incoming pod.'
      status: "False"
      type: PodScheduled
    message: "tab\t\"quote\" \u00e9"
    phase: Pending
- apiVersion: v1
  count: 3
  eventTime: null
  involvedObject:
    kind: Pod
    name: web-0
    namespace: shop
  kind: Event
  lastTimestamp: "2026-03-09T12:00:00Z"
  message: Unable to attach or mount volumes at http://host:80/a#b, timed out waiting
    for the condition
  metadata:
    name: web-0.1
    uid: b
  reason: FailedMount
  type: Warning
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    finalizers: []
    name: data
    namespace: shop
    uid: c
  status:
    phase: Pending
- apiVersion: v1
  kind: Node
  metadata:
    name: node-a
    uid: d
kind: List
metadata:
  resourceVersion: ""
