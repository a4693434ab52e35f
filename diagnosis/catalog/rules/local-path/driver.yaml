name: Local Path Provisioner
provisioners: [rancher.io/local-path]
# k3s runs the provisioner in kube-system instead.
controller_logs: kubectl logs -n local-path-storage -l app=local-path-provisioner --tail=100
