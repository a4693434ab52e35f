title: 'error retrieving resource lock …: endpoints "…" is forbidden'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'error retrieving resource lock*nfs*is forbidden'
  - 'error retrieving resource lock*is forbidden: User "*nfs*" cannot'
  - 'error retrieving resource lock*fuseim.pri*is forbidden'
  - 'error initially creating leader election record*nfs*is forbidden'
  - 'error initially creating leader election record*is forbidden: User "*nfs*" cannot'
  - 'error initially creating leader election record*fuseim.pri*is forbidden'
summary:
  en: >-
    The NFS provisioner cannot become leader because its ServiceAccount is not allowed to access the
    leader election lock.
  ja: ServiceAccount にリーダー選出のロックへのアクセス権がないため、NFS プロビジョナーがリーダーになれません。
explanation:
  en: >-
    The provisioner does nothing until it holds a lock stored in an Endpoints or Lease object.
    Either the Role is missing, or the bindings still specify the default namespace although the
    provisioner runs in a different one.
  ja: プロビジョナーは、Endpoints または Lease に保存されるロックを取得するまで何もしません。Role がないか、別の Namespace で動いているのにバインディングが default を指したままです。
confirm:
  command: kubectl get rolebindings,clusterrolebindings -A -o wide | grep -i nfs
  en: Check that the bindings name the ServiceAccount and namespace shown in the error.
  ja: バインディングが、エラーにある ServiceAccount と Namespace を指しているか確認します。
fix:
  en: Create a Role for the lock in the provisioner's namespace.
  ja: プロビジョナーの Namespace に、ロック用の Role を作成します。
  command: kubectl create role nfs-leader-lock --verb=get,list,watch,create,update,patch --resource=endpoints,leases -n DRIVER_NAMESPACE
then:
  - en: >-
      Bind it to the ServiceAccount in the error. The provisioner's ClusterRoleBinding must name the
      same account and namespace.
    ja: エラーにある ServiceAccount にバインドします。プロビジョナーの ClusterRoleBinding にも、同じアカウントと Namespace を指定する必要があります。
    command: kubectl create rolebinding nfs-leader-lock --role=nfs-leader-lock --serviceaccount=DRIVER_NAMESPACE:SERVICE_ACCOUNT -n DRIVER_NAMESPACE
lesson: volumes
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/754
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/pull/16
examples:
  - >-
    error retrieving resource lock storage/fuseim.pri-ifs: endpoints "fuseim.pri-ifs" is forbidden:
    User "system:serviceaccount:storage:nfs-client-provisioner" cannot get resource "endpoints" in
    API group "" in the namespace "storage"
near_misses:
  - >-
    error retrieving resource lock kube-system/kube-scheduler: leases.coordination.k8s.io
    "kube-scheduler" is forbidden
  - >-
    Reached target nfs-client.target. error retrieving resource lock kube-system/kube-scheduler:
    leases.coordination.k8s.io "kube-scheduler" is forbidden: User "system:kube-scheduler" cannot
    get resource "leases"
