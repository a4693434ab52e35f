name: SMB
provisioners: [smb.csi.k8s.io]
controller_logs: kubectl logs -n kube-system -l app=csi-smb-controller -c smb --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-smb-node -c smb --tail=100
