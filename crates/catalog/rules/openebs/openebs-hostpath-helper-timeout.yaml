operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'create process timeout after'
context:
  - 'openebs.io/local'
  - 'openebs-hostpath'
  - 'openebs-localpv'
unless:
  - 'local-path'
overrides:
  - local-path-helper-timeout
summary:
  en: >-
    The OpenEBS Local PV provisioner timed out, likely because its helper pod cannot start or cannot
    write to the node's directory.
  ja: OpenEBS Local PV のプロビジョナーがタイムアウトしました。ヘルパー Pod が起動できないか、ノードのディレクトリに書き込めない可能性があります。
explanation:
  en: >-
    The provisioner creates and deletes each volume's directory with a short-lived helper pod on the
    node. Pulling the helper image may fail, or the node may be down or removed. The helper can also
    fail because of SELinux, a read-only path or broken pod networking.
  ja: プロビジョナーは、ノード上の一時的なヘルパー Pod で各ボリュームのディレクトリを作成、削除します。そのイメージを取得できないか、ノードが停止または削除されていることがあります。SELinux、読み取り専用のパス、Pod ネットワークの障害も失敗の原因になります。
confirm:
  command: kubectl get events -A | grep -e init-pvc -e cleanup-pvc
  en: >-
    Look for image pull, mount or sandbox errors in the helper pod's events.
  ja: ヘルパー Pod のイベントで、イメージの取得、マウント、サンドボックスのエラーを探します。
fix:
  en: >-
    Check that the node is Ready, can pull the helper image, and can write to the directory that
    holds the volumes (BasePath). If the helper pod starts but fails, read its log during the next
    attempt. If SELinux denies access, label the directory container_file_t.
  ja: ノードが Ready で、ヘルパーのイメージを取得でき、ボリュームを置くディレクトリ(BasePath)に書き込めることを確認する。ヘルパー Pod が起動してから失敗する場合は、次の試行中にそのログを確認します。SELinux が拒否している場合は、ディレクトリに container_file_t ラベルを付けます。
risk:
  en: >-
    Once the helper pod works, it also deletes the data of Released PVs whose reclaim policy is
    Delete. To keep that data, first change the policy to Retain. If you change a directory's
    SELinux label, make sure that it holds only volumes.
  ja: ヘルパー Pod が動くようになると、回収ポリシーが Delete の Released の PV のデータが削除されます。データを残すには、先に回収ポリシーを Retain にしてください。SELinux のラベルを変更するのは、ボリューム専用のディレクトリだけにしてください。
lesson: volumes
sources:
  - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/helper_hostpath.go
  - https://github.com/openebs/openebs/issues/4259
examples:
  - >-
    failed to provision volume with StorageClass "openebs-hostpath": create process timeout after
    120 seconds
near_misses:
  - >-
    failed to provision volume with StorageClass "local-path": create process timeout after 120
    seconds
