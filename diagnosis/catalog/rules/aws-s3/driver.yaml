name: Mountpoint for Amazon S3
provisioners: [s3.csi.aws.com]
controller_logs: kubectl logs -n kube-system -l app=s3-csi-controller --tail=100
node_logs: kubectl logs -n kube-system -l app=s3-csi-node -c s3-plugin --tail=100
