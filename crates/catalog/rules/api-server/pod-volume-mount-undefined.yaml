operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'volumeMounts[*].name: Not found'
unless:
  - 'spec.volumes['
overrides:
  - pod-volume-spec-invalid
summary:
  en: >-
    The manifest was rejected because a container mounts a volume that the pod does not define.
  ja: Pod に定義されていないボリュームをコンテナがマウントしているため、マニフェストが拒否されました。
explanation:
  en: >-
    Each name under a container's volumeMounts must match the name of an entry under the pod's
    volumes. A Helm chart can omit the volume but keep its mount, for example when persistence is
    disabled.
  ja: コンテナの volumeMounts の各 name は、Pod の volumes のいずれかの name と一致する必要があります。Helm チャートでは、永続化を無効にした場合などに、ボリュームが省かれてマウントだけが残ることがあります。
confirm:
  command: grep -n -A10 -E 'volumeMounts:|volumes:' MANIFEST_FILE
  en: >-
    Compare the names under volumeMounts with those under volumes. Replace MANIFEST_FILE with the
    file that you applied, or the saved output of helm template.
  ja: volumeMounts と volumes の名前を比べます。MANIFEST_FILE は、適用したファイルか、helm template の出力を保存したファイルに置き換えます。
fix:
  en: >-
    For each name that the error reports as "Not found", add a volume with that name to the pod
    spec, or correct or remove the mount. If you use Helm, make the change in the chart's values.
  ja: >-
    「Not found」と報告された名前ごとに、その名前のボリュームを Pod の spec に追加するか、マウントを修正または削除する。Helm を使っている場合は、チャートの値で変更します。
risk:
  en: >-
    If you remove a mount, files that the application writes to that path are lost when the
    container restarts.
  ja: マウントを削除すると、アプリケーションがそのパスに書き込むファイルは、コンテナの再起動時に失われます。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/homarr-labs/charts/issues/126
examples:
  - >-
    Deployment.apps "web" is invalid: spec.template.spec.containers[0].volumeMounts[0].name: Not
    found: "data"
near_misses:
  - >-
    Pod "web" is invalid: [spec.volumes[0].persistentVolumeClaim.claimName: Required value,
    spec.containers[0].volumeMounts[0].name: Not found: "data"]
