title:
  ja: 別のクライアントからボリュームに書いた .ready は、次のセッションにも残る
  en: A .ready file written by another client remains for the next session
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
steps:
  - claim: {name: session-1}
  - provision: {name: data}
  - select: {claim: session-1, volume: data}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
  - signal: {pod: warm-1, into: server}
    expect: {outcome: ready-on-volume}
  - pass: {guard: ready-on-volume}
  - signal: {pod: warm-1, into: server}
  - wake: {pod: warm-1}

  - delete-claim: {claim: session-1}
  - stop-agent: {pod: warm-1}
  - unbind: {pod: warm-1}
  - release: {claim: session-1}
  - settle: {}

  - claim: {name: session-2}
  - select: {claim: session-2, volume: data}
  - settle: {}
  - protect: {pod: warm-2}
  - bind: {pod: warm-2, volume: data}
  - wake: {pod: warm-2}
    expect: {outcome: ok}
expect:
  pods: {warm-2: {agent: working, ready: false}}
  volumes: {data: {ready: true}}
  harms: [stale-ready]
because: mounts.jsonl NFS-CACHE and READY-inside-volume-2
