title: With root_squash, the kubelet cannot delete root-owned files either
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {rootSquash: true}
steps:
  - create-claim: {name: session-1}
  - create-volume: {name: data, files: 3, filesOwner: root}
  - select-volume: {claim: session-1, volume: data}
  - settle: {}
  - add-finalizer: {pod: warm-1}
  - bind-mount: {pod: warm-1, volume: data}

  - evict: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {failed: true, emptyDir: stuck, mounts: [data]}}
  volumes: {data: {files: 3, wiped: none}}
  harms: [empty-dir-stuck]
because: inferred from root_create_root_owned_export in mounts.jsonl NFSv4.1-ROOT_SQUASH
