name: Amazon EBS
provisioners: [ebs.csi.aws.com, ebs.csi.eks.amazonaws.com, kubernetes.io/aws-ebs]
controller_logs: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
node_logs: kubectl logs -n kube-system -l app=ebs-csi-node -c ebs-plugin --tail=100
