name: CSI for S3
provisioners: [ru.yandex.s3.csi]
controller_logs: kubectl logs -n kube-system -l app=csi-s3-provisioner -c csi-s3 --tail=100
node_logs: kubectl logs -n kube-system -l app=csi-s3 -c csi-s3 --tail=100
