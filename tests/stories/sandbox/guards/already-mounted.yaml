title:
  ja: already-mounted を無視すると、2 回目のバインドマウントが 1 回目に重なる
  en: 'Bypassing already-mounted: a second bind mount is stacked on the first'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  storage: {mount: bind}
  passed: [already-mounted]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - claim: {name: session-1}
  - select: {claim: session-1, volume: data}
  - pick: {claim: session-1}
  - adopt: {claim: session-1}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - bind: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {mounts: [data, data]}}
  harms: [stacked]
because: already-mounted
