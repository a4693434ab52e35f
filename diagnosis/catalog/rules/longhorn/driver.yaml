name: Longhorn
provisioners: [driver.longhorn.io]
controller_logs: kubectl logs -n longhorn-system -l app=longhorn-manager -c longhorn-manager --tail=100
node_logs: kubectl logs -n longhorn-system -l app=longhorn-csi-plugin -c longhorn-csi-plugin --tail=100
