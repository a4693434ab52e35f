title: '{"create_ancestors":[{"message":"Field was not expected","errno":22}]}'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - '"create_ancestors":*"message":"Field was not expected"'
overrides:
  - truenas-api-version-mismatch
summary:
  en: >-
    TrueNAS rejected the request, likely because democratic-csi uses a freenas-api driver, which
    does not support TrueNAS CORE.
  ja: TrueNAS がリクエストを拒否しました。democratic-csi が、TrueNAS CORE に対応していない freenas-api 系のドライバーを使っている可能性があります。
explanation:
  en: >-
    The freenas-api-nfs and freenas-api-iscsi drivers send the create_ancestors field when they
    create a dataset. TrueNAS SCALE accepts that field, but TrueNAS CORE does not.
  ja: freenas-api-nfs と freenas-api-iscsi ドライバーは、データセットの作成時に create_ancestors フィールドを送ります。TrueNAS SCALE はこのフィールドを受け付けますが、TrueNAS CORE は受け付けません。
confirm:
  command: uname -s
  en: >-
    On the TrueNAS server, check the operating system. FreeBSD means that the server runs TrueNAS
    CORE.
  ja: TrueNAS のサーバーで実行します。FreeBSD と表示されれば TrueNAS CORE です。
fix:
  en: >-
    In the democratic-csi configuration, set driver to freenas-nfs or freenas-iscsi, and add the
    sshConnection settings that these drivers need. If the server already runs TrueNAS SCALE,
    upgrade it instead.
  ja: democratic-csi の設定で driver を freenas-nfs または freenas-iscsi にし、これらのドライバーに必要な sshConnection の設定を追加します。サーバーがすでに TrueNAS SCALE の場合は、代わりにサーバーをアップグレードします。
risk:
  en: >-
    When you edit the democratic-csi configuration, keep the name of the CSIDriver object and
    datasetParentName unchanged, because existing PVs depend on them.
  ja: 既存の PV が依存するため、democratic-csi の設定を編集するときに CSIDriver オブジェクトの名前と datasetParentName は変更しないでください。
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/198
  - https://github.com/democratic-csi/democratic-csi/issues/101
  - https://github.com/democratic-csi/democratic-csi/issues/159
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = Error:
    {"create_ancestors":[{"message":"Field was not expected","errno":22}]}
near_misses:
  - >-
    received error creating nfs share - code: 422 body:
    {"sharingnfs_create.quiet":[{"message":"Field was not expected","errno":22}]}
