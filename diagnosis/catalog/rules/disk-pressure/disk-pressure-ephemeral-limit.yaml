title: Pod ephemeral local storage usage exceeds the total limit of containers
operation: use-volume
persistence: unknown
confidence: certain
patterns:
  - 'ephemeral local storage usage exceeds the total limit of containers'
  - 'exceeded its local ephemeral storage limit'
  - 'Usage of EmptyDir volume*exceeds the limit'
  - 'emptyDir usage exceeds the limit'
summary:
  en: >-
    The kubelet evicted the pod because its files and logs exceeded its own ephemeral-storage limit.
  ja: ファイルやログが Pod 自身の ephemeral-storage の制限を超えたため、kubelet が Pod を退避しました。
explanation:
  en: >-
    The ephemeral-storage limit covers writable layers, logs and disk-backed emptyDir volumes. A
    LimitRange or the platform may have added this limit. sizeLimit covers one emptyDir. Both limits
    apply even if the node has free space.
  ja: ephemeral-storage の制限は、書き込み可能レイヤー、ログ、ディスク上の emptyDir が対象で、LimitRange やプラットフォームが追加していることもあります。sizeLimit は 1 つの emptyDir が対象です。どちらもノードに空きがあっても適用されます。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Check ephemeral-storage under each container's Limits, or SizeLimit of the volume that the
    message names.
  ja: 各コンテナの Limits にある ephemeral-storage か、メッセージにあるボリュームの SizeLimit を確認します。
fix:
  en: >-
    Raise the limit to a SIZE above what the container writes, or mount a PVC where it writes large
    files.
  ja: 制限を、コンテナが書き込む量より大きい SIZE に引き上げます。または、大きなファイルを書き込む場所に PVC をマウントします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          resources:
            limits:
              ephemeral-storage: SIZE
sources:
  - https://github.com/artifact-keeper/artifact-keeper-iac/issues/153
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
  - https://github.com/kubernetes/kubernetes/pull/45686
examples:
  - >-
    Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.
  - >-
    Container app exceeded its local ephemeral storage limit "1Gi".
near_misses:
  - >-
    Limits: ephemeral-storage: 1Gi
  - >-
    Type: EmptyDir (a temporary directory that shares a pod's lifetime) SizeLimit: 500Mi
causes:
  - id: disk-pressure-emptydir-limit
    title: Usage of EmptyDir volume "…" exceeds the limit
    clues:
      - 'Usage of EmptyDir volume'
      - 'emptyDir usage exceeds'
    summary:
      en: The kubelet evicted the pod because an emptyDir volume exceeded its sizeLimit.
      ja: emptyDir ボリュームが sizeLimit を超えたため、kubelet が Pod を退避しました。
    fix:
      en: Raise the sizeLimit of the volume that the message names.
      ja: メッセージにあるボリュームの sizeLimit を引き上げます。
      by_hand: [change-pod-template]
      yaml: |
        # Pod template
        spec:
          volumes:
            - name: VOLUME_NAME
              emptyDir:
                sizeLimit: SIZE
    values:
      VOLUME_NAME: 'Usage of EmptyDir volume "*" exceeds'
    examples:
      - >-
        Usage of EmptyDir volume "cache" exceeds the limit "500Mi".
