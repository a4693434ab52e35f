name: Proxmox CSI
provisioners: [csi.proxmox.sinextra.dev]
controller_logs: kubectl logs -n csi-proxmox -l app.kubernetes.io/component=controller -c proxmox-csi-plugin-controller --tail=100
node_logs: kubectl logs -n csi-proxmox -l app.kubernetes.io/component=node -c proxmox-csi-plugin-node --tail=100
