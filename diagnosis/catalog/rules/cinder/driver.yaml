name: OpenStack Cinder
provisioners: [cinder.csi.openstack.org, kubernetes.io/cinder]
controller_logs: kubectl logs -n kube-system -l 'app in (csi-cinder-controllerplugin,openstack-cinder-csi),component!=nodeplugin' -c cinder-csi-plugin --tail=100
node_logs: kubectl logs -n kube-system -l 'app in (csi-cinder-nodeplugin,openstack-cinder-csi),component!=controllerplugin' -c cinder-csi-plugin --tail=100
