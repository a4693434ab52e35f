title: unexpected directory structure for host-pods volume
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'unexpected directory structure for host-pods volume'
  - 'expected one matching path*got 0'
  - 'unable to get local block device entry*lstat /var/lib/kubelet'
context:
  - 'host_pods'
  - 'host-pods'
  - 'volume path on host'
  - 'pod volume backup failed'
  - 'local block device entry'
summary:
  en: >-
    Velero's node-agent cannot find the pod's volume, likely because it mounts the wrong kubelet
    directory.
  ja: Velero の node-agent が Pod のボリュームを見つけられません。マウントしている kubelet のディレクトリが誤っている可能性があります。
explanation:
  en: >-
    The node-agent reads volumes under /var/lib/kubelet/pods, but some distributions use another
    kubelet root. If only one pod is affected, it may have finished or been replaced during the
    backup, or run in a vCluster. Block volumes also need a privileged node-agent that mounts
    /var/lib/kubelet/plugins at the same path.
  ja: node-agent は /var/lib/kubelet/pods 以下のボリュームを読み取りますが、kubelet のルートが異なるディストリビューションもあります。1 つの Pod だけで起きる場合は、バックアップ中に Pod が終了したか置き換えられた、あるいは vCluster 上で動いていることが考えられます。Block ボリュームでは、/var/lib/kubelet/plugins を同じパスにマウントした特権付きの node-agent も必要です。
confirm:
  command: kubectl describe daemonset node-agent -n velero
  en: Compare the path of the host-pods volume with the kubelet's --root-dir on the node.
  ja: host-pods ボリュームのパスを、ノードの kubelet の --root-dir と比べます。
fix:
  en: >-
    In Velero's chart, replace KUBELET_DIRECTORY with the kubelet's --root-dir. Then back up again
    while the pod is running.
  ja: Velero のチャートで、KUBELET_DIRECTORY を kubelet の --root-dir に置き換えて設定します。その後、Pod の実行中にバックアップをやり直します。
  yaml: |
    # values.yaml
    nodeAgent:
      podVolumePath: KUBELET_DIRECTORY/pods
risk:
  en: Updating the node-agent interrupts running backups and restores.
  ja: node-agent を更新すると、実行中のバックアップと復元が中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/cmd/cli/nodeagent/server.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/util/kube/utils.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
  - https://github.com/velero-io/velero/issues/1658
  - https://github.com/velero-io/velero/issues/7947
  - https://github.com/kubevirt/kubevirt-velero-plugin/issues/257
examples:
  - >-
    An error occurred: unexpected directory structure for host-pods volume, ensure that the
    host-pods volume corresponds to the pods subdirectory of the kubelet root directory
  - >-
    pod volume backup failed: error getting volume path on host: expected one matching path, got 0
  - >-
    Failed to run kopia backup: unable to get local block device entry: resolveSymlink: lstat
    /var/lib/kubelet: no such file or directory
near_misses:
  - >-
    Found path matching glob /host_pods/6209/volumes/data
