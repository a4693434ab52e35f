title: A completed pod still blocks deletion of its PVC
model: cluster
because: claim-in-use
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}, {name: node-b}]
  claims:
    - {name: done, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: used, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
    - {name: idle, storageClassName: disk, storage: 10Gi, accessModes: [ReadWriteOnce]}
  pods:
    - {name: job, claims: [done]}
    - {name: web, claims: [used]}
    - {name: huge, claims: [idle], capacityRequest: 1000}
steps:
  - advance: {by: 5m}
    expect: {pods: {job: {status: Running}, web: {status: Running}, huge: {status: Pending}}}
  - finish-pod: {pod: job}
    expect: {outcome: ok}
  - advance: {by: 5m}
    expect:
      pods: {job: {status: Succeeded, ready: false, processRunning: false, blockedBy: absent}}
      volumes: {pv-1: {attached: [], attachments: [], writers: 0}}
  - delete-claim: {claim: done}
  - delete-claim: {claim: used}
  - delete-claim: {claim: idle}
  - advance: {by: 1h}
    expect:
      claims:
        done: {phase: Terminating, volume: pv-1, blockedBy: claim-in-use, recoversIn: never}
        used: {phase: Terminating, volume: pv-2, blockedBy: claim-in-use}
        idle: absent
      volumes: {pv-1: {phase: Bound}, pv-2: {phase: Bound}, pv-3: absent}
      pods: {huge: {unschedulable: {claim-missing: 2}}}
  - create-pod: {name: next, claims: [used]}
  - advance: {by: 1m}
    expect: {pods: {next: {status: Pending, unschedulable: {claim-terminating: 2}}}}
  - delete-pod: {pod: job}
  - advance: {by: 1m}
expect:
  pods: {job: absent, web: {status: Running}}
  claims: {done: absent, used: {phase: Terminating}}
  volumes: {pv-1: absent}
