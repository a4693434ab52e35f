title: With root_squash, the kubelet cannot delete the files
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {rootSquash: true}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data, files: 3, filesOwner: agent}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}
  - signal-ready: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - evict: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {failed: true, emptyDir: stuck, mounts: [data]}}
  volumes: {data: {files: 3, writtenBy: [warm-1], wiped: none}}
  harms: [empty-dir-stuck]
because: mounts.jsonl NFSv4.1-ROOT_SQUASH
