title: 'volumes[…].name: Invalid value'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'volumes[*].name: Invalid value'
overrides:
  - pod-volume-spec-invalid
summary:
  en: >-
    The manifest was rejected because a volume's name is too long or contains characters that are
    not allowed.
  ja: ボリュームの名前が長すぎるか、使えない文字を含むため、マニフェストが拒否されました。
explanation:
  en: >-
    A volume name can have at most 63 lowercase letters, digits and hyphens, and must start and end
    with a letter or digit. Mounts that refer to an invalid volume are also reported as "Not found".
  ja: ボリューム名に使えるのは 63 文字以内の小文字、数字、ハイフンで、先頭と末尾は小文字か数字にする必要があります。不正なボリュームを参照するマウントも「Not found」と報告されます。
confirm:
  command: grep -n -A10 'volumes:' MANIFEST_FILE
  en: >-
    Find the volume name that the error quotes. Replace MANIFEST_FILE with the file that you
    applied, or the saved output of helm template.
  ja: エラーが示すボリューム名を探します。MANIFEST_FILE は、適用したファイルか、helm template の出力を保存したファイルに置き換えます。
fix:
  en: >-
    Give the volume a valid name, and use the same name in its volumeMounts. If a chart or
    controller generates the name, change the template or value that it is built from. The PVC's
    name does not need to change.
  ja: ボリュームに有効な名前を付け、volumeMounts でも同じ名前を使います。チャートやコントローラーが名前を生成している場合は、元になるテンプレートや値を変更します。PVC の名前を変える必要はありません。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/kubeflow/kubeflow/issues/1281
examples:
  - >-
    Pod "web" is invalid: [spec.volumes[0].name: Invalid value: "app_data": a lowercase RFC 1123
    label must consist of lower case alphanumeric characters or '-',
    spec.containers[0].volumeMounts[0].name: Not found: "app_data"]
near_misses:
  - >-
    Pod "web" is invalid: spec.containers[0].name: Invalid value: "My_App"
