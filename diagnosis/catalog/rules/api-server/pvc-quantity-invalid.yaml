title: 'PersistentVolumeClaim: quantities must match the regular expression'
operation: apply
persistence: permanent
confidence: likely
patterns:
  - 'PersistentVolume*quantities must match the regular expression'
  - 'volumeClaimTemplate*quantities must match the regular expression'
  - 'PVC size*quantities must match the regular expression'
  - 'volume size*quantities must match the regular expression'
  - 'capacity.storage*quantities must match the regular expression'
  - 'quantities must match the regular expression*"storage":'
  - 'quantities must match the regular expression*persistent_volume'
overrides:
  - volume-manifest-malformed
summary:
  en: >-
    The manifest was rejected, likely because a storage size is not a valid quantity or another
    field is indented under requests by mistake.
  ja: ストレージのサイズの書式が不正か、別のフィールドが誤って requests の下にインデントされているため、マニフェストが拒否された可能性があります。
explanation:
  en: >-
    Every value under resources.requests or capacity is parsed as a quantity. 10GB, 10gi, an empty
    string and an unexpanded variable are all invalid. So is a storageClassName that is indented too
    far, which is a common chart bug.
  ja: resources.requests や capacity の下の値は、すべて数量として解析されます。10GB、10gi、空文字列、展開されていない変数は不正です。インデントが深すぎる storageClassName も同様で、チャートによくある不具合です。
confirm:
  command: grep -n -A4 -E 'requests:|capacity:' MANIFEST_FILE
  en: >-
    Check the values and indentation under requests and capacity. Replace MANIFEST_FILE with the
    file that you applied, or the saved output of helm template.
  ja: MANIFEST_FILE は、適用したファイルか、helm template の出力を保存したファイルに置き換えます。
fix:
  en: Write SIZE like 10Gi, not 10GB, and put storageClassName directly under spec.
  ja: SIZE は 10GB ではなく 10Gi のように書き、storageClassName は spec の直下に置きます。
  yaml: |
    # PersistentVolumeClaim
    spec:
      storageClassName: STORAGE_CLASS
      resources:
        requests:
          storage: SIZE
sources:
  - https://github.com/dunglas/mercure/issues/893
  - https://github.com/rancher/rancher/issues/31739
  - https://github.com/cloudnative-pg/cloudnative-pg/issues/904
  - https://github.com/zalando/postgres-operator/issues/660
  - https://github.com/hashicorp/terraform/issues/21481
examples:
  - >-
    PersistentVolumeClaim in version "v1" cannot be handled as a PersistentVolumeClaim: quantities
    must match the regular expression
near_misses:
  - >-
    unable to decode "pod.yaml": quantities must match the regular expression
