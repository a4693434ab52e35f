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
    Local Path Provisioner and OpenEBS Hostpath create and delete each directory with a short-lived
    helper pod on the node. Pulling the helper image may fail, or the node may be down or removed.
    The helper can also fail because of SELinux, a read-only path, broken pod networking or a script
    from another version.
  ja: Local Path Provisioner と OpenEBS Hostpath は、ノード上の一時的な Pod でディレクトリを作成、削除します。そのイメージを取得できないか、ノードが停止または削除されていることがあります。SELinux、読み取り専用のパス、Pod ネットワークの障害、別バージョンのスクリプトも失敗の原因になります。
confirm:
  command: kubectl get events -A | grep -e helper-pod -e create-pvc -e init-pvc -e cleanup-pvc
  en: >-
    Look for image pull, mount or sandbox errors. If the helper pod started, read its log during the
    next attempt.
  ja: イメージの取得、マウント、サンドボックスのエラーを探します。ヘルパー Pod が起動している場合は、次の試行中にそのログを確認します。
fix:
  en: >-
    Check that the node is Ready, can pull the helper image, and can write to the directory that
    holds the volumes. On SELinux nodes, label that directory container_file_t or install
    k3s-selinux. For Local Path Provisioner, the image is set in helperPod.yaml in the ConfigMap
    local-path-config, which must come from the same release as the provisioner.
  ja: ノードが Ready で、ヘルパーのイメージを取得でき、ボリュームを置くディレクトリに書き込めることを確認する。SELinux のノードでは、そのディレクトリに container_file_t ラベルを付けるか、k3s-selinux をインストールします。Local Path Provisioner では、イメージは ConfigMap local-path-config の helperPod.yaml で指定します。この ConfigMap はプロビジョナーと同じリリースのものを使います。
risk:
  en: >-
    Once the helper pod works, it deletes the data of Released PVs whose reclaim policy is Delete.
    To keep that data, first change the policy to Retain. Change a directory's SELinux label only if
    the directory is dedicated to volumes.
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
