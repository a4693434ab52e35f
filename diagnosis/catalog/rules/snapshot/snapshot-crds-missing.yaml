title: no matches for kind "VolumeSnapshotClass" in version "snapshot.storage.k8s.io/v1"
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'no matches for kind "VolumeSnapshot'
  - 'could not find the requested resource (get volumesnapshot'
  - 'could not find the requested resource (post volumesnapshot'
  - 'Failed to list *VolumeSnapshot*the server could not find the requested resource'
  - 'doesn''t have a resource type "volumesnapshot'
  - 'failure to ensure CRDs exist during startup'
  - 'expect resource to be {snapshot.storage.k8s.io v1 *but found {snapshot.storage.k8s.io v1beta1'
unless:
  - 'volumegroupsnapshot'
  - 'velero.io/v1'
  - 'VolumeSnapshotLocation'
  - 'DataSource Type VolumeSnapshot*from api server: the server could not find'
summary:
  en: >-
    Volume snapshots are unavailable, likely because the snapshot CRDs are not installed or do not
    serve the requested API version.
  ja: ボリュームスナップショットを使えません。スナップショットの CRD がないか、要求された API バージョンを提供していない可能性があります。
explanation:
  en: >-
    The VolumeSnapshot CRDs and the snapshot controller are not part of Kubernetes, and many
    distributions omit them. An old manifest or sidecar that uses v1alpha1 or v1beta1 fails in the
    same way. In a csi-snapshotter log, this error does not affect provisioning or mounting.
  ja: VolumeSnapshot の CRD とスナップショットコントローラーは Kubernetes 本体には含まれず、多くのディストリビューションでは別途インストールが必要です。v1alpha1 や v1beta1 を使う古いマニフェストやサイドカーも同じエラーになります。csi-snapshotter のログに出るこのエラーは、プロビジョニングやマウントには影響しません。
confirm:
  command: kubectl api-resources --api-group=snapshot.storage.k8s.io
  en: >-
    Check which snapshot APIs the cluster serves. An empty list means that the CRDs are missing.
    Otherwise, compare APIVERSION with the version in the error.
  ja: 一覧が空なら CRD がありません。空でなければ、APIVERSION をエラー中のバージョンと比べます。
fix:
  en: Enable your provider's snapshot add-on if it has one. Otherwise, install the CRDs.
  ja: プロバイダーにスナップショットのアドオンがあれば有効にします。なければ CRD をインストールします。
  command: kubectl create -k 'https://github.com/kubernetes-csi/external-snapshotter/client/config/crd?ref=v8.6.0'
then:
  - en: Install the snapshot controller of the same release, unless one is already running.
    ja: スナップショットコントローラーが動作していなければ、同じリリースのものをインストールします。
    command: kubectl create -k 'https://github.com/kubernetes-csi/external-snapshotter/deploy/kubernetes/snapshot-controller?ref=v8.6.0'
risk:
  en: >-
    Do not delete existing snapshot CRDs to reinstall them. That deletes every snapshot object, and
    can delete the stored snapshots.
  ja: 再インストールのために既存のスナップショットの CRD を削除しないでください。すべてのスナップショットのオブジェクトが削除され、保存されたスナップショットも削除されることがあります。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/issues/460
  - https://github.com/kubernetes/website/issues/26684
  - https://github.com/longhorn/longhorn/issues/2287
  - https://github.com/velero-io/velero/issues/7413
  - https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/README.md
examples:
  - >-
    error: unable to recognize "snapshotclass.yaml": no matches for kind "VolumeSnapshotClass" in
    version "snapshot.storage.k8s.io/v1"
  - >-
    Failed to watch *v1.VolumeSnapshotContent: failed to list *v1.VolumeSnapshotContent: the server
    could not find the requested resource (get volumesnapshotcontents.snapshot.storage.k8s.io)
near_misses:
  - >-
    no matches for kind "VolumeSnapshotLocation" in version "velero.io/v1"
causes:
  - id: snapshot-api-version-outdated
    clues:
      - 'in version "snapshot.storage.k8s.io/v1beta1'
      - 'in version "snapshot.storage.k8s.io/v1alpha1'
      - 'but found {snapshot.storage.k8s.io v1beta1'
      - 'v1beta1.VolumeSnapshot'
      - 'v1alpha1.VolumeSnapshot'
    summary:
      en: >-
        The request failed, likely because it uses an old snapshot API version that the cluster does
        not serve.
      ja: リクエストが失敗しました。クラスターが提供していない古いスナップショット API のバージョンを使っている可能性があります。
    fix:
      en: >-
        Change apiVersion to snapshot.storage.k8s.io/v1, or upgrade the sidecar or backup tool that
        sent the request. If the cluster has no snapshot CRDs, also install them and the snapshot
        controller.
      ja: apiVersion を snapshot.storage.k8s.io/v1 に変更するか、リクエストを送ったサイドカーやバックアップツールをアップグレードします。クラスターにスナップショットの CRD がなければ、CRD とスナップショットコントローラーもインストールします。
    examples:
      - >-
        admission webhook "validation-webhook.snapshot.storage.k8s.io" denied the request: expect
        resource to be {snapshot.storage.k8s.io v1 volumesnapshots}, but found
        {snapshot.storage.k8s.io v1beta1 volumesnapshots}
