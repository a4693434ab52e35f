# yaml-language-server: $schema=../../../docs/story.schema.json
title: {ja: 実体を失った要求, en: A claim that lost its volume}
model: cluster
because: volume-lost
given:
  drivers: [{name: block}]
  nodes: [{name: node-a}]
  volumes:
    - {name: pv-a, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
    - {name: pv-b, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
    - {name: pv-c, driver: block, storage: 10Gi, accessModes: [ReadWriteOnce], reclaimPolicy: Retain}
  claims:
    - {name: again, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-a}
    - {name: robbed, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-b}
    - {name: bereft, storage: 10Gi, accessModes: [ReadWriteOnce], volumeName: pv-c}
steps:
  - advance: {by: 20s}
  # The claim binds its volume again.
  - clear-claim-ref: {volume: pv-a}
  # Without the uid alone it is somebody else's.
  - clear-claim-ref: {volume: pv-b, uidOnly: true}
  - delete-volume: {volume: pv-c}
  - clear-claim-ref: {volume: pv-c, uidOnly: true}
  # A real claim is Lost only when the volume binder comes round.
  - advance: {by: 20s}
  - create-pod: {name: web, claims: [robbed]}
  - advance: {by: 1h}
    expect:
      claims:
        again: {phase: Bound, volume: pv-a, waitsFor: absent}
        robbed: {phase: Lost, waitsFor: volume-lost, waitEnds: never}
        bereft: {phase: Lost}
      volumes: {pv-a: {phase: Bound}, pv-b: {phase: Available}, pv-c: absent}
      pods: {web: {status: Pending, unschedulable: {volume-lost: 1}}}
  - clear-claim-ref: {volume: pv-b}
  - advance: {by: 5m}
expect:
  claims: {robbed: {phase: Bound, volume: pv-b}}
  pods: {web: {status: Running}}
