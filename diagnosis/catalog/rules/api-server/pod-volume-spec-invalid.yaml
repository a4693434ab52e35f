title: 'persistentVolumeClaim.claimName: Required value'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'volumeMounts[*].name: Not found'
  - 'volumeMounts[*].mountPath: Invalid value'
  - 'volumes[*].name: Duplicate value'
  - 'may not specify more than 1 volume type'
  - 'must specify a volume type'
  - 'persistentVolumeClaim.claimName: Required value'
  - 'secret.secretName: Required value'
  - 'volumeMounts[*].mountPath: Required value'
  - 'volumeMounts*subPath: Invalid value'
  - 'projected: Invalid value*conflicting duplicate paths'
  - 'defaultMode: Invalid value'
  - 'can only use volume source type of PersistentVolumeClaim'
  - 'must not already exist in volumeDevices'
  - 'volumeMounts: duplicate entries for key'
  - '.volumes: duplicate entries for key'
  - 'spec.volumes[*: Required value'
  - 'volumeMounts[*].name: Required value'
summary:
  en: The manifest was rejected because a volume or mount has a missing or invalid field.
  ja: ボリュームまたはマウントのフィールドがないか不正なため、マニフェストが拒否されました。
explanation:
  en: >-
    Each volumeMount needs a unique mountPath and must name a volume that has exactly one source. A
    patch that changes a volume's type can leave it with two sources. If a volume is invalid, the
    mounts that refer to it are also reported as "Not found".
  ja: 各 volumeMount には一意の mountPath が必要で、ソースを 1 つだけ持つボリュームを指定する必要があります。ボリュームの種類を変えるパッチでは、ソースが 2 つ残ることがあります。ボリュームが不正な場合、それを参照するマウントも「Not found」と報告されます。
confirm:
  command: kubectl describe deployment,statefulset,daemonset -n NAMESPACE
  en: >-
    Find the field that the error names in your manifest. If the workload already exists, compare
    that field with Mounts and Volumes in the output.
  ja: エラーが示すフィールドをマニフェストで探します。ワークロードがすでに存在する場合は、出力の Mounts および Volumes と比べます。
fix:
  en: >-
    Correct the field that the error names. Each volume needs a name and one complete source, and
    each mount needs a name and a mountPath.
  ja: エラーにあるフィールドを修正します。各ボリュームには名前と完全なソースが 1 つ、各マウントには名前と mountPath が必要です。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/k0sproject/k0smotron/issues/739
  - https://github.com/stackabletech/operator-rs/pull/871
  - https://github.com/kelseyhightower/kubernetes-cluster-federation/issues/13
  - https://github.com/tektoncd/pipeline/issues/5537
examples:
  - >-
    Pod "web" is invalid: spec.volumes[0].persistentVolumeClaim.claimName: Required value
  - >-
    spec.template.spec.volumes[1].name: Required value
near_misses:
  - >-
    spec.containers[1].name: Duplicate value: "app"
  - >-
    livenessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type
causes:
  - id: pod-mount-path-duplicated
    title: 'mountPath: Invalid value: "…": must be unique'
    clues:
      - 'mountPath: Invalid value*must be unique'
      - 'volumeMounts: duplicate entries for key'
    summary:
      en: The manifest was rejected because one container mounts two volumes at the same path.
      ja: 1 つのコンテナが同じパスに 2 つのボリュームをマウントしているため、マニフェストが拒否されました。
    fix:
      en: >-
        Remove one of the two volumeMounts, or change its mountPath. With a chart, your extra mount
        may repeat a built-in one. To combine Secrets or ConfigMaps in one directory, use a
        projected volume.
      ja: 2 つの volumeMounts の一方を削除するか、その mountPath を変更します。チャートでは、追加したマウントが組み込みのものと重複していることがあります。複数の Secret や ConfigMap を 1 つのディレクトリにまとめるには、projected ボリュームを使います。
    examples:
      - >-
        Deployment.apps "web" is invalid:
        spec.template.spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/data": must be
        unique
      - >-
        .spec.template.spec.containers[name="trino"].volumeMounts: duplicate entries for key
        [mountPath="/secrets/s3"]
  - id: pod-volume-name-duplicated
    title: 'volumes[…].name: Duplicate value'
    clues:
      - 'name: Duplicate value'
      - '.volumes: duplicate entries for key'
    summary:
      en: The manifest was rejected because the pod defines two volumes with the same name.
      ja: Pod に同じ名前のボリュームが 2 つあるため、マニフェストが拒否されました。
    fix:
      en: >-
        Define the volume once. Several volumeMounts can refer to it. If the two differ, rename one
        and its mounts.
      ja: ボリュームは 1 回だけ定義します。複数の volumeMounts から参照できます。2 つが別のものであれば、一方の名前とそのマウントを変更します。
    examples:
      - >-
        Deployment.apps "web" is invalid: spec.template.spec.volumes[1].name: Duplicate value:
        "data"
  - id: pod-volume-has-two-sources
    title: may not specify more than 1 volume type
    clues:
      - 'more than 1 volume type'
    summary:
      en: >-
        A volume has two sources, likely because its type was changed and the update kept the old
        one, such as emptyDir.
      ja: ボリュームにソースが 2 つあります。種類を変更した際に、emptyDir などの以前のソースが更新後も残った可能性があります。
    fix:
      en: >-
        Set the old source to null, as in emptyDir: null, or give the volume a new name. If the
        manifest itself has both, remove one.
      ja: >-
        emptyDir: null のように以前のソースを null にするか、ボリュームの名前を変更します。マニフェスト自体に両方ある場合は、一方を削除します。
    risk:
      en: >-
        If you change a volume's source, the pods restart and the data is not moved. Copy anything
        you need from an emptyDir first.
      ja: ソースを変更すると Pod が再起動し、データは移行されません。emptyDir 内の必要なデータは先にコピーしてください。
    examples:
      - >-
        Deployment.apps "web" is invalid: spec.template.spec.volumes[0].persistentVolumeClaim:
        Forbidden: may not specify more than 1 volume type
  - id: pod-subpath-invalid
    title: 'subPath: Invalid value'
    clues:
      - 'subPath: Invalid value'
    summary:
      en: The manifest was rejected because a subPath is absolute or contains "..".
      ja: subPath が絶対パスであるか「..」を含むため、マニフェストが拒否されました。
    fix:
      en: Write subPath relative to the root of the volume, without a leading slash.
      ja: subPath は、先頭のスラッシュを付けず、ボリュームのルートからの相対パスで指定します。
    examples:
      - >-
        Deployment.apps "web" is invalid: spec.template.spec.containers[0].volumeMounts.subPath:
        Invalid value: "/data": must be a relative path
  - id: pod-default-mode-invalid
    title: 'defaultMode: Invalid value'
    clues:
      - 'defaultMode: Invalid value'
    summary:
      en: >-
        The manifest was rejected because defaultMode is too large, likely because an octal mode was
        read as decimal.
      ja: defaultMode が大きすぎるため、マニフェストが拒否されました。8 進数のモードが 10 進数として読まれた可能性があります。
    fix:
      en: >-
        Write the mode with a leading zero, such as 0755. In JSON, use its decimal value, such as
        493.
      ja: モードは 0755 のように先頭に 0 を付けて指定します。JSON では 493 のように 10 進数で指定します。
    examples:
      - >-
        Deployment.apps "web" is invalid: spec.template.spec.volumes[0].configMap.defaultMode:
        Invalid value: 755: must be a number between 0 and 0777 (octal), both inclusive
