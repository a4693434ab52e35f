# The permissions that Tsunagu needs. It only reads, and never reads Secrets or ConfigMaps.
#
#   kubectl apply -f deploy/rbac.yaml
#   kubectl create clusterrolebinding tsunagu --clusterrole tsunagu --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tsunagu
rules:
  - apiGroups: [""]
    resources:
      - events
      - limitranges
      - namespaces
      - nodes
      - persistentvolumeclaims
      - persistentvolumes
      - pods
      - resourcequotas
    verbs: [list]
  - apiGroups: [apps]
    resources: [daemonsets, deployments, replicasets, statefulsets]
    verbs: [list]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [csidrivers, csinodes, storageclasses, volumeattachments]
    verbs: [list]
---
# Optional: lets "tsunagu why" read the log of a crashing pod or a failing CSI driver. Logs can
# contain sensitive data, so consider binding this role only in some namespaces:
#
#   kubectl create rolebinding tsunagu-logs --clusterrole tsunagu-logs --user USER -n kube-system
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tsunagu-logs
rules:
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # To find the pods of a driver in its namespace.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
