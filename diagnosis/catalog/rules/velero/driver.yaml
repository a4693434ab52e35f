name: Velero
controller_logs: kubectl logs -n velero deployment/velero --tail=100
node_logs: kubectl logs -n velero -l name=node-agent --tail=100
