operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'create process timeout after'
summary:
  en: >-
    The local volume provisioner timed out, likely because its helper pod cannot start or cannot
    write to the node's directory.
  ja: ローカルボリュームのプロビジョナーがタイムアウトしました。ヘルパー Pod が起動できないか、ノードのディレクトリに書き込めない可能性があります。
explanation:
  en: >-
    The provisioner creates and deletes each volume's directory with a short-lived helper pod on the
    node. Pulling the helper image may fail, or the node may be down or removed. The helper can also
    fail because of SELinux, a read-only path, broken pod networking, or a ConfigMap from another
    release of the provisioner.
  ja: プロビジョナーは、ノード上の一時的なヘルパー Pod で各ボリュームのディレクトリを作成、削除します。そのイメージを取得できないか、ノードが停止または削除されていることがあります。SELinux、読み取り専用のパス、Pod ネットワークの障害、別のリリースのプロビジョナーの ConfigMap も失敗の原因になります。
confirm:
  command: kubectl get events -A | grep -e helper-pod -e create-pvc -e init-pvc -e cleanup-pvc
  en: >-
    Look for image pull, mount or sandbox errors in the helper pod's events.
  ja: ヘルパー Pod のイベントで、イメージの取得、マウント、サンドボックスのエラーを探します。
fix:
  en: >-
    Check that the node is Ready, can pull the helper image (set in the ConfigMap
    local-path-config), and can write to the directory that holds the volumes. If the helper pod
    starts but fails, read its log during the next attempt. If SELinux denies access, label the
    directory container_file_t or, on k3s, install k3s-selinux.
  ja: ノードが Ready で、ヘルパーのイメージ(ConfigMap local-path-config で指定)を取得でき、ボリュームを置くディレクトリに書き込めることを確認する。ヘルパー Pod が起動してから失敗する場合は、次の試行中にそのログを確認します。SELinux が拒否している場合は、ディレクトリに container_file_t ラベルを付けるか、k3s では k3s-selinux をインストールします。
risk:
  en: >-
    Once the helper pod works, it also deletes the data of Released PVs whose reclaim policy is
    Delete. To keep that data, first change the policy to Retain. If you change a directory's
    SELinux label, make sure that it holds only volumes.
  ja: ヘルパー Pod が動くようになると、回収ポリシーが Delete の Released の PV のデータが削除されます。データを残すには、先に回収ポリシーを Retain にしてください。SELinux のラベルを変更するのは、ボリューム専用のディレクトリだけにしてください。
lesson: volumes
sources:
  - https://github.com/rancher/local-path-provisioner/issues/192
  - https://github.com/rancher/local-path-provisioner/issues/277
  - https://github.com/rancher/local-path-provisioner/issues/359
  - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/provisioner.go
  - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/helper_hostpath.go
examples:
  - >-
    failed to provision volume with StorageClass "local-path": failed to create volume pvc-1f0c:
    create process timeout after 120 seconds
  - >-
    failed to delete volume pvc-1f0c: failed to delete volume pvc-1f0c: create process timeout after
    120 seconds
near_misses:
  - >-
    Liveness probe failed: command timed out after 120 seconds
