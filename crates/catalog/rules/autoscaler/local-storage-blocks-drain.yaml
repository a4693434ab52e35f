operation: apply
persistence: unknown
confidence: certain
patterns:
  - 'with local storage (use --delete-'
  - 'cannot be removed: pod with local storage present'
summary:
  en: >-
    The node cannot be drained or scaled down because a pod on it keeps data in an emptyDir or
    hostPath volume.
  ja: Pod が emptyDir または hostPath ボリュームにデータを置いているため、ノードを drain またはスケールダウンできません。
explanation:
  en: >-
    Evicting a pod erases its emptyDir volumes, so kubectl drain refuses by default. Cluster
    Autoscaler also counts hostPath volumes. Injected sidecars, such as those of Istio, often add an
    emptyDir.
  ja: Pod を退避すると emptyDir の内容が失われるため、kubectl drain はデフォルトで拒否します。Cluster Autoscaler は hostPath も対象にします。Istio などの自動挿入されるサイドカーは、emptyDir を追加することがよくあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    For the pod in the message, check what each EmptyDir or HostPath volume holds.
  ja: メッセージに示された Pod について、EmptyDir や HostPath の各ボリュームの用途を確認します。
fix:
  en: >-
    If you need the data, move it to a PVC first. Once the local data is disposable, add
    --delete-emptydir-data to kubectl drain or, for Cluster Autoscaler, set the annotation
    cluster-autoscaler.kubernetes.io/safe-to-evict to "true" in the pod template.
  ja: データが失われてもよい場合は、kubectl drain に --delete-emptydir-data を付ける。Cluster Autoscaler では、Pod テンプレートのアノテーション cluster-autoscaler.kubernetes.io/safe-to-evict を "true" にします。必要なデータは、先に PVC へ移します。
risk:
  en: >-
    Evicting the pod deletes its emptyDir data, and removing the node deletes its hostPath data. A
    database whose chart has persistence disabled may keep all its data in these volumes.
  ja: Pod を退避させると emptyDir のデータが失われ、ノードを削除すると hostPath のデータも失われます。チャートで永続化を無効にしたデータベースは、すべてのデータをこれらのボリュームに置いていることがあります。
sources:
  - https://github.com/kontena/pharos-host-upgrades/issues/26
  - https://github.com/kubernetes/autoscaler/issues/2048
  - https://github.com/kubernetes/autoscaler/issues/2946
  - https://github.com/alphagov/gsp/pull/1005
examples:
  - >-
    cannot delete Pods with local storage (use --delete-emptydir-data to override):
    kube-system/metrics-server-66966f44c6-tgq9s
  - >-
    Node worker-1 cannot be removed: pod with local storage present: traefik-b67d8d13f-9md5h
near_misses:
  - >-
    cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)
