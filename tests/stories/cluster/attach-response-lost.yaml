title: The response to an attach call is lost
model: cluster
because: published-to-another-node
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}, {name: node-b}]
  volumes:
    - {name: pv-old, driver: block, storage: 20Gi, accessModes: [ReadWriteOnce]}
  claims:
    - {name: data, storage: 20Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: web-1, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-a}]}
steps:
  - advance: {by: 500ms}
  - drop-call-response: {volume: pv-old, node: node-a}
  # The pod is deleted while the result is unknown, and a new pod starts on the other node.
  - force-delete-pod: {pod: web-1}
  - create-pod: {name: web-2, claims: [data], nodeSelector: [{key: kubernetes.io/hostname, value: node-b}]}
  # The attacher's next retry can be up to 5 minutes away.
  - advance: {by: 15m}
expect:
  # There is no Multi-Attach error because the attachment is uncertain. It is detached first to be
  # safe.
  pods: {web-2: {status: Running, multiAttachEvents: 0}}
  volumes: {pv-old: {attached: [node-b], uncertain: [], damage: none}}
