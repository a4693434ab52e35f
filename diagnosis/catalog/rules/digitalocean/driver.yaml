name: DigitalOcean Volumes
provisioners: [dobs.csi.digitalocean.com]
# The controller pod is visible only in self-managed installations, not on DOKS.
controller_logs: kubectl logs -n kube-system -l app=csi-do-controller -c csi-do-plugin --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-do-node -c csi-do-plugin --tail=100
