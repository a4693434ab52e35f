name: vSphere
provisioners: [csi.vsphere.vmware.com, kubernetes.io/vsphere-volume]
controller_logs: kubectl logs -n vmware-system-csi -l app=vsphere-csi-controller -c vsphere-csi-controller --tail=100
node_logs: kubectl logs -n vmware-system-csi -l app=vsphere-csi-node -c vsphere-csi-node --tail=100
