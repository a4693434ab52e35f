# What a reader does after each hint, for hints.rs. Write it from the hints, not from the solution.
#
# TEXT      types a command
# hint      runs the commands that this hint or instruction quotes.
# apply     presses Apply on a file
# edit      runs `kubectl edit`, and presses "Save and close"
# from, to  first replaces the last occurrence of a text in the editor

first-volume: [{hint: 1}, {hint: 2}, {hint: 3}, {hint: 4}, {hint: 5}, {hint: 6}, {hint: 7}, {hint: 8}]

pending-pvc:
  - hint: 1
  - hint: 2
  - hint: 3
  - hint: 4
  - {apply: app.yaml, from: fast, to: disk}

outside-mount:
  - hint: 1
  - hint: 2
  - hint: 3
  - {apply: app.yaml, from: /data, to: /var/lib/shop}

stuck-rollout:
  - hint: 1
  - hint: 2
  - {apply: app.yaml, from: 'replicas: 1', to: "replicas: 1\n  strategy: {type: Recreate}"}

permission-denied:
  - hint: 1
  - hint: 2
  - {apply: app.yaml, from: 'securityContext:', to: "securityContext:\n        fsGroup: 1000"}

wrong-zone:
  - hint: 1
  - hint: 2
  - {apply: app.yaml, from: "nodeSelector:\n        topology.kubernetes.io/zone: zone-2", to: ''}

full-disk:
  - hint: 1
  - {apply: app.yaml, from: 1Gi, to: 2Gi}
  - hint: 2

blocked-drain:
  - hint: 1
  - hint: 2
  - {apply: app.yaml, from: 'minAvailable: 1', to: 'minAvailable: 0'}
  - kubectl drain node-a
  - {apply: app.yaml, from: 'minAvailable: 0', to: 'minAvailable: 1'}

dead-node:
  - hint: 1
  - hint: 2

partitioned-node:
  - hint: 1
  - hint: 2

released-pv:
  - hint: 1
  - hint: 2
  - {edit: pv pv-1, from: 'uid:', to: '#'}
  - kubectl delete -f app.yaml
  - apply: app.yaml

terminating-pvc:
  - hint: 1
  - hint: 2
  - {edit: pv, from: Delete, to: Retain}
  - kubectl scale deploy web --replicas 0
  - {edit: pv, from: 'uid:', to: '#'}
  - apply: app.yaml

move-namespace:
  - hint: 1
  - {edit: pv, from: Delete, to: Retain}
  - kubectl delete -f app.yaml
  - hint: 2
  - {edit: pv, from: 'uid:', to: '#'}
  - {edit: pv, from: 'namespace: default', to: 'namespace: shop'}
  - kubectl apply -f app.yaml -n shop

restore-snapshot:
  - hint: 1
  - apply: restore.yaml
    from: '# dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: NAME}'
    to: 'dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly}'
  - hint: 2
  - kubectl cp helper:/restored/orders.txt orders.txt
  - kubectl cp orders.txt $(kubectl get pods | grep web | cut -d' ' -f1):/data/

expand-statefulset:
  - hint: 1
  - {edit: pvc data-db-0, from: "requests:\n      storage: 1Gi", to: 'requests: {storage: 2Gi}'}
  - {edit: pvc data-db-1, from: "requests:\n      storage: 1Gi", to: 'requests: {storage: 2Gi}'}
  - sleep 1m
  - hint: 2
  - {apply: app.yaml, from: 1Gi, to: 2Gi}

resume-agent:
  - hint: 1
  - hint: 2
  - sh on-node.sh session-1 'rm .ready'
  - sh on-node.sh session-1 'umount data'
  - {edit: sandboxclaim session-1, from: "finalizers:\n  -", to: '#'}
  - kubectl delete sandboxclaim session-1
  - {apply: claim.yaml, from: session-1, to: session-2}
  - hint: 3

maintenance:
  - hint: 1
  - hint: 2
  - sim power-off hv-2 hv-3

lost-site:
  - hint: 1
  - hint: 2
  - hint: 3
  - {apply: app.yaml, from: 'replicas: 1', to: 'replicas: 0'}
  - kubectl delete pvc data-db-0
  - {apply: restore.yaml, from: restore-test, to: data-db-0}
  - {apply: app.yaml, from: 'replicas: 0', to: 'replicas: 1'}

new-disk:
  - hint: 1
  - hint: 2
  - {apply: app.yaml, from: postgresql/data, to: "postgresql/data\n              subPath: pgdata"}

changed-password: [{hint: 1}, {hint: 2}, {hint: 3}]
