title:
  ja: volume-in-use を無視すると、どの Pod も参照しないボリュームは Kubernetes に保護されない
  en: 'Bypassing volume-in-use: Kubernetes does not protect a volume that no pod references'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [volume-in-use]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - delete-volume: {volume: data}
expect:
  volumes: {data: absent}
  harms: [destroyed]
because: volume-in-use
