name: Hetzner Cloud Volumes
provisioners: [csi.hetzner.cloud]
controller_logs: kubectl logs -n kube-system -l app.kubernetes.io/name=hcloud-csi,app.kubernetes.io/component=controller -c hcloud-csi-driver --tail=100
node_logs: kubectl logs -n kube-system -l app.kubernetes.io/name=hcloud-csi,app.kubernetes.io/component=node -c hcloud-csi-driver --tail=100
