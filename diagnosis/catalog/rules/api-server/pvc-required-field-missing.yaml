title: at least 1 access mode is required
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'at least 1 access mode is required'
  - 'spec.resources[storage]: Required value'
  - 'spec.resources[storage]: Invalid value'
  - 'may not use ReadWriteOncePod with other access modes'
  - 'spec.accessModes: Unsupported value'
  - 'PersistentVolume "*" is invalid*spec.capacity: Required value'
  - 'PersistentVolume "*" is invalid*spec.accessModes: Required value'
  - 'PersistentVolume "*" is invalid*must specify a volume type'
  - 'PersistentVolume*spec.storageClassName: Invalid value'
  - 'PersistentVolume*" is invalid: metadata.name: Invalid value'
  - 'spec.csi.volumeHandle: Required value'
  - 'spec.persistentVolumeReclaimPolicy: Unsupported value'
  - 'PersistentVolume "*" is invalid: spec.*: must be an absolute path'
  - 'PersistentVolume "*" is invalid: spec.nfs.'
  - 'PersistentVolume "*" is invalid: spec.*: Required value'
unless:
  - 'nodeAffinity'
summary:
  en: >-
    The PVC or PV was rejected because a field such as its access modes, size, name or volume source
    is missing or invalid.
  ja: アクセスモード、サイズ、名前、ボリュームのソースなどのフィールドがないか不正なため、PVC または PV が拒否されました。
explanation:
  en: >-
    PVCs and PVs need an access mode and a positive size, and a PV also needs a source such as csi
    or nfs. ReadWriteOncePod cannot be combined with other modes. Names must be lowercase, and an
    NFS path must be absolute. An unset Helm value or wrong indentation often leaves a field empty.
  ja: どちらにもアクセスモードと正のサイズが必要で、PV には csi や nfs などのソースも必要です。ReadWriteOncePod はほかのモードと併用できません。名前は小文字にします。Helm の値の未設定やインデントの誤りで、フィールドが空になることがよくあります。NFS のパスは絶対パスにする必要があります。
confirm:
  command: >-
    grep -n -A30 'kind: PersistentVolume' MANIFEST_FILE
  en: >-
    Look for an empty or misplaced field. Replace MANIFEST_FILE with the file that you applied, or
    the saved output of helm template.
  ja: MANIFEST_FILE を、適用したファイルか helm template の出力を保存したファイルに置き換えます。空のフィールドや位置の誤ったフィールドを探します。
fix:
  en: >-
    Correct the field that the error names. A PVC needs at least these fields, with a SIZE such as
    10Gi. For dynamic provisioning, create no PV.
  ja: エラーに示されたフィールドを修正します。PVC には少なくとも次のフィールドが必要です。SIZE は 10Gi のように指定します。動的プロビジョニングでは PV を作成しません。
  yaml: |
    # PersistentVolumeClaim
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: SIZE
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/etcd-io/etcd-operator/issues/107
  - https://github.com/kubernetes/kubernetes/issues/65903
  - https://github.com/kubernetes-sigs/kustomize/issues/2214
  - https://github.com/vardius/go-api-boilerplate/issues/72
examples:
  - >-
    PersistentVolumeClaim "data" is invalid: spec.accessModes: Required value: at least 1 access
    mode is required
near_misses:
  - >-
    spec.containers[0].image: Required value
causes:
  - id: pv-required-field-missing
    clues:
      - 'PersistentVolume "*" is invalid'
    summary:
      en: >-
        The PV was rejected because a field such as its volume source, path or capacity is missing
        or invalid.
      ja: ボリュームソース、パス、容量などのフィールドがないか不正なため、PV が拒否されました。
    fix:
      en: >-
        Correct the field that the error names. A PV needs capacity, accessModes and one complete
        source, such as csi, nfs or hostPath. For dynamic provisioning, create only a PVC.
      ja: エラーに示されたフィールドを修正します。PV には capacity、accessModes と、csi、nfs、hostPath などの完全なソースが 1 つ必要です。動的プロビジョニングでは PVC だけを作成します。
    examples:
      - >-
        The PersistentVolume "data" is invalid: spec: Required value: must specify a volume type
      - >-
        PersistentVolume "certs-pv" is invalid: spec.nfs.path: Invalid value: "$(NFS_PATH)": must be
        an absolute path
      - >-
        Error: failed to create resource: PersistentVolume "app" is invalid: spec.hostPath.path:
        Required value
