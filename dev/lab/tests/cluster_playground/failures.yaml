# A session in which things have failed. session.yaml documents the fields.

# Leaves node-a dead, a pod evicted from node-c, five PVs undeleted, and two StatefulSets stuck:
# one on the dead node, and one on a pod that it has adopted.
setup:
  - kubectl apply -f failing.yaml
  - kubectl wait --timeout=3m --for=condition=Available deployment/mover
  - kubectl wait --timeout=3m --for=condition=Ready pod/stranded pod/evicted pod/cache pod/queue-0 pod/ledger-0 pod/held
  - kubectl wait --timeout=3m --for=jsonpath={.status.phase}=Bound pvc/host pvc/nfs pvc/local pvc/csi
  - kubectl delete pvc host nfs local csi
  - kubectl taint node node-c maintenance=disk:NoExecute
  - kubectl delete statefulset ledger --cascade=orphan
  - kubectl apply -f second-template.yaml
  - sim power-off node-a
  - sleep 100
  - kubectl delete pod held --force
  - kubectl delete pvc held
  - kubectl delete pv $(kubectl get pv -o jsonpath='{.items[?(@.spec.claimRef.name=="held")].metadata.name}') --wait=false
  - sleep 20

objects:
  - node node-a
  - pod stranded
  - pod queue-0
  - statefulset queue
  - pod $(kubectl get pods -l app=mover --field-selector spec.nodeName=node-b -o jsonpath={.items[0].metadata.name})
  - deployment mover
  - pod evicted
  - pv host
  - pv nfs
  - pv local
  - pv csi
  - pv $(kubectl get pv -o jsonpath='{.items[?(@.spec.claimRef.name=="held")].metadata.name}')
  - statefulset ledger
  - pod ledger-0
  - pvc journal-ledger-0
  - pvc annotated

commands:
  - kubectl get events --field-selector reason=TaintManagerEviction -o custom-columns=:message | grep Marking | sort -u
  # kubectl lists several obstacles in random order.
  - kubectl drain node-b 2>&1 | grep ^cannot | sort
  - kubectl drain node-b --ignore-daemonsets --force
  - kubectl drain node-b node-a --ignore-daemonsets --delete-emptydir-data
