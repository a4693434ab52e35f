title: cannot delete Pods with local storage (use --delete-emptydir-data to override)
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
  en: For the pod in the message, check what each EmptyDir or HostPath volume holds.
  ja: メッセージに示された Pod について、EmptyDir や HostPath の各ボリュームの用途を確認します。
fix:
  en: >-
    Copy any data that you need out of the listed pods' emptyDir volumes. Check the NODE with
    tsunagu what-if drain, and then drain it.
  ja: 表示された Pod の emptyDir から、必要なデータをコピーします。tsunagu what-if drain で NODE を確認してから drain します。
  action: drain-node
risk:
  en: >-
    Draining deletes emptyDir data. A database whose chart has persistence disabled keeps all its
    data there.
  ja: ドレインすると emptyDir のデータは削除されます。チャートで永続化を無効にしたデータベースは、すべてのデータをそこに保存しています。
sources:
  - https://github.com/kontena/pharos-host-upgrades/issues/26
  - https://github.com/kubernetes/autoscaler/issues/2048
  - https://github.com/kubernetes/autoscaler/issues/2946
  - https://github.com/alphagov/gsp/pull/1005
examples:
  - >-
    cannot delete Pods with local storage (use --delete-emptydir-data to override):
    kube-system/metrics-server-66966f44c6-tgq9s
near_misses:
  - >-
    cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)
causes:
  - id: local-storage-blocks-scale-down
    clues:
      - 'pod with local storage present'
    summary:
      en: >-
        Cluster Autoscaler does not remove the node because a pod on it has an emptyDir or hostPath
        volume.
      ja: emptyDir または hostPath ボリュームを持つ Pod があるため、Cluster Autoscaler がノードを削除しません。
    fix:
      en: Move any data that you need to a PVC. Then allow the pod to be evicted.
      ja: 必要なデータを PVC に移します。その後、Pod の退避を許可します。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        metadata:
          annotations:
            cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
    risk:
      en: >-
        Replacing the pod deletes its emptyDir data, and removing the node deletes its hostPath
        data.
      ja: Pod を置き換えると emptyDir のデータが、ノードを削除すると hostPath のデータが失われます。
    examples:
      - >-
        Node worker-1 cannot be removed: pod with local storage present: traefik-b67d8d13f-9md5h
