name: Volume snapshots and clones
name_ja: ボリュームのスナップショットとクローン
controller_logs: kubectl logs -n kube-system -l app.kubernetes.io/name=snapshot-controller --tail=100
