title: 'received error creating nfs share - code: 422 body: …Extra inputs are not permitted'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - '"message":"Extra inputs are not permitted","errno"'
  - '"message":"Field was not expected","errno"'
  - 'driver is only availalbe with TrueNAS SCALE'
  - 'constrained-int":[{"message":"Input should be a valid integer"'
summary:
  en: >-
    TrueNAS rejected the request, likely because this democratic-csi version or driver type does not
    match the TrueNAS release.
  ja: TrueNAS がリクエストを拒否しました。democratic-csi のバージョンやドライバーの種類が、TrueNAS のリリースに合っていない可能性があります。
explanation:
  en: >-
    Each TrueNAS release accepts different API fields. Older democratic-csi images send fields that
    TrueNAS 25.04 and later reject. The freenas-api drivers work only with TrueNAS SCALE.
  ja: API が受け付けるフィールドは TrueNAS のリリースごとに異なります。古い democratic-csi のイメージは、TrueNAS 25.04 以降が拒否するフィールドを送ります。freenas-api 系のドライバーは SCALE 専用です。
confirm:
  command: kubectl get pods -A -o yaml | grep 'image:.*democratic-csi'
  en: >-
    Find the democratic-csi image tag, and check whether that version supports your TrueNAS release.
  ja: democratic-csi のイメージのタグを調べ、そのバージョンが使用中の TrueNAS のリリースに対応しているかを確認します。
fix:
  en: >-
    After a TrueNAS upgrade, update the democratic-csi image. At first, only the image tagged "next"
    may support a new release. On CORE, use the SSH-based freenas-nfs or freenas-iscsi driver
    instead of a freenas-api driver.
  ja: TrueNAS のアップグレード後は、democratic-csi のイメージを更新します。新しいリリースへの対応は、当初 next タグにしかないことがあります。CORE では、freenas-api 系ではなく SSH を使う freenas-nfs や freenas-iscsi ドライバーを使います。
risk:
  en: >-
    If you use the democratic-csi image tagged "next", test it first, because it is a development
    build. Do not change the CSI driver name or datasetParentName, because existing PVs depend on
    them.
  ja: next タグは開発版です。先にテストしてください。既存の PV が依存するため、CSI ドライバー名と datasetParentName は変更しないでください。
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/522
  - https://github.com/democratic-csi/democratic-csi/issues/198
  - https://github.com/democratic-csi/democratic-csi/issues/101
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/freenas/api.js
  - https://github.com/democratic-csi/democratic-csi/pull/537
examples:
  - >-
    received error creating nfs share - code: 422 body: {"data.paths":[{"message":"Extra inputs are
    not permitted","errno":22}]}
  - >-
    failed to provision volume with StorageClass "nfs": rpc error: code = Internal desc = Error:
    {"data.refquota.constrained-int":[{"message":"Input should be a valid integer","errno":22}]
near_misses:
  - >-
    ValidationError: Extra inputs are not permitted [type=extra_forbidden]
