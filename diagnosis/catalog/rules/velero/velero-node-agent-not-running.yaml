title: daemonset pod not found in running state in node
operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'daemonset pod not found in running state in node'
summary:
  en: Velero could not back up a volume because no node-agent pod is running on the workload's node.
  ja: ワークロードのノードで node-agent Pod が動いていないため、Velero がボリュームをバックアップできませんでした。
explanation:
  en: >-
    File System Backup reads a volume through the node-agent on the same node. The node-agent
    DaemonSet often lacks a toleration for control plane or other tainted nodes. The node-agent may
    also be missing or crashing.
  ja: ファイルシステムバックアップは、同じノードの node-agent を通してボリュームを読み取ります。多くの場合、DaemonSet にコントロールプレーンなどの taint に対する toleration がありません。未インストールの場合やクラッシュしている場合もあります。
confirm:
  command: kubectl get pods -n velero -l name=node-agent -o wide
  en: Check whether the node in the error has a Running node-agent pod.
  ja: エラーに示されたノードに Running の Pod がないことを確認します。
fix:
  en: >-
    Deploy the node-agent on every node, including tainted ones, with Velero's chart. Then run the
    backup again.
  ja: Velero のチャートで、taint のあるノードも含む全ノードに node-agent を配置します。その後、バックアップをやり直します。
  yaml: |
    # values.yaml
    deployNodeAgent: true
    nodeAgent:
      tolerations:
        - operator: Exists
risk:
  en: Updating the node-agent DaemonSet interrupts running backups and restores.
  ja: DaemonSet を更新すると、実行中のバックアップと復元が中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/nodeagent/node_agent.go
  - https://github.com/velero-io/velero/issues/6763
examples:
  - >-
    level=error msg="Error backing up item" backup=velero/daily error="daemonset pod not found in
    running state in node worker-2"
near_misses:
  - >-
    Velero node agent not found; pod volume backups/restores will not work until it's created
