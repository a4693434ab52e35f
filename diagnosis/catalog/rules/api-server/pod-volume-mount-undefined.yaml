title: 'volumeMounts[…].name: Not found'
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
  en: The manifest was rejected because a container mounts a volume that the pod does not define.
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
    Define a volume with the name that the error reports as "Not found", or correct the name in
    volumeMounts. For a PVC:
  ja: エラーで「Not found」とされた名前のボリュームを定義するか、volumeMounts の名前を修正します。PVC の場合は次のとおりです。
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          persistentVolumeClaim:
            claimName: PVC_NAME
values:
  VOLUME_NAME: '].name: Not found: "*"'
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
