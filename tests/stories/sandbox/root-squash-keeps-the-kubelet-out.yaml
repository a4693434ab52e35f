title:
  ja: root_squash では、kubelet もファイルを削除できない
  en: With root_squash, the kubelet cannot delete the files
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {rootSquash: true}
steps:
  - claim: {name: session-1}
  - provision: {name: data, files: 3, filesOf: agent}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1}
  - settle: {}
  - write: {pod: warm-1}

  - evict: {pod: warm-1}
  - settle: {}
expect:
  pods: {warm-1: {failed: true, emptyDir: stuck, mounts: [data]}}
  volumes: {data: {files: 3, writtenBy: [warm-1], wiped: nothing}}
  harms: [stuck]
because: mounts.jsonl NFSv4.1-ROOT_SQUASH
