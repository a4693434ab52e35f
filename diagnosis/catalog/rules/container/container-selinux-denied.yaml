title: 'avc: denied … scontext=system_u:system_r:container_t'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'avc: denied*:container_t:*tclass=dir'
  - 'avc: denied*:container_t:*tclass=file'
  - 'avc: denied*:svirt_lxc_net_t:*tclass=dir'
  - 'avc: denied*:svirt_lxc_net_t:*tclass=file'
unless:
  - 'permissive=1'
  - ':proc_t:'
  - ':sysfs_t:'
  - ':cgroup_t:'
  - ':sysctl_'
  - 'tcontext=system_u:system_r:'
  - '{ entrypoint }'
  - '{ execute'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    SELinux denied a container access to a file, likely because the volume does not have the
    container's label.
  ja: SELinux がコンテナのファイルアクセスを拒否しました。ボリュームにコンテナ用のラベルが付いていない可能性があります。
explanation:
  en: >-
    Containers can write only to files of type container_file_t with matching categories, even as
    root. hostPath volumes are not relabeled. If the type is right but the categories (such as
    c45,c627) differ, another pod that shares the volume has relabeled it.
  ja: コンテナは root であっても、タイプが container_file_t でカテゴリが一致するファイルにしか書き込めません。hostPath ボリュームのラベルは付け替えられません。タイプが正しくカテゴリ(c45,c627 など)が異なる場合は、ボリュームを共有する別の Pod がラベルを付け替えています。
confirm:
  command: ls -ldZ HOST_PATH
  en: >-
    On the node, compare the SELinux type and categories of the volume's directory with scontext in
    the denial. Replace HOST_PATH with that directory.
  ja: ノードで、HOST_PATH にボリュームのディレクトリを指定して実行します。タイプとカテゴリを、拒否ログの scontext と比べます。
fix:
  en: On the node, define the container label for the hostPath directory.
  ja: ノードで、hostPath のディレクトリにコンテナ用のラベルを定義します。
  command: semanage fcontext -a -t container_file_t 'HOST_PATH(/.*)?'
then:
  - en: Apply it. If pods share a volume, also give them the same seLinuxOptions.level.
    ja: ラベルを適用します。複数の Pod がボリュームを共有する場合は、seLinuxOptions.level もそろえます。
    command: restorecon -R HOST_PATH
risk:
  en: Relabeling a system directory can break the node and exposes its files to containers.
  ja: システムディレクトリのラベルを変更すると、ノードが動作しなくなるおそれがあり、ファイルがコンテナに公開されます。
sources:
  - https://github.com/k3s-io/k3s-selinux/issues/52
  - https://github.com/rancher/local-path-provisioner/issues/362
  - https://github.com/kubernetes/kubernetes/issues/699
  - https://github.com/SELinuxProject/selinux/blob/64c49eb31cdfa4336b1c71e09b13b8b08435cc59/python/semanage/semanage-fcontext.8
examples:
  - >-
    avc: denied { setattr } for pid=109647 comm=chmod name=pgdata dev="nvme0n1p2"
    scontext=system_u:system_r:container_t:s0:c173,c969
    tcontext=system_u:object_r:container_file_t:s0:c45,c627 tclass=dir permissive=0
near_misses:
  - >-
    avc: denied { create } for comm="python" scontext=system_u:system_r:container_t:s0:c3,c5
    tcontext=system_u:object_r:home_root_t:s0 tclass=file permissive=1
