title: 'fsGroup: Invalid value: … is not an allowed group'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'fsGroup: Invalid value*is not an allowed group'
unless:
  - 'hostPath volumes are not allowed'
summary:
  en: >-
    OpenShift rejected the pod because its fsGroup is outside the range that its security context
    constraint (SCC) allows.
  ja: fsGroup が SecurityContextConstraints (SCC) の許可する範囲外のため、OpenShift が Pod を拒否しました。
explanation:
  en: >-
    The restricted SCCs assign each namespace its own user and group IDs, and make volumes writable
    for that group. Many charts set a fixed fsGroup and runAsUser instead.
  ja: restricted の SCC は、Namespace ごとに固有のユーザー ID とグループ ID を割り当て、そのグループがボリュームに書き込めるようにします。一方、多くのチャートは固定の fsGroup と runAsUser を設定します。
confirm:
  command: kubectl describe namespace NAMESPACE
  en: Compare the annotation openshift.io/sa.scc.supplemental-groups with the group in the error.
  ja: アノテーション openshift.io/sa.scc.supplemental-groups と、エラーにあるグループを比べます。
fix:
  en: >-
    Unset the fixed IDs in the manifest or chart values, including any container's runAsUser, so
    that OpenShift assigns them. If the image needs fixed IDs, grant its service account the
    nonroot-v2 SCC.
  ja: OpenShift が ID を割り当てるように、コンテナの runAsUser も含めて、マニフェストやチャートの values から固定の ID を外します。イメージに固定の ID が必要な場合は、サービスアカウントに nonroot-v2 SCC を付与します。
  yaml: |
    # Pod template
    spec:
      securityContext:
        fsGroup: null
        runAsUser: null
risk:
  en: Existing files may still belong to the old user ID.
  ja: 既存のファイルの所有者が、以前のユーザー ID のままになることがあります。
sources:
  - https://github.com/cryostatio/cryostat-operator/issues/247
  - https://github.com/oracle/weblogic-kubernetes-operator/issues/1680
examples:
  - >-
    Error creating: pods "app-775b9b7d9d-" is forbidden: unable to validate against any security
    context constraint: [provider restricted: .spec.securityContext.fsGroup: Invalid value:
    []int64{18500}: 18500 is not an allowed group]
near_misses:
  - >-
    spec.containers[0].securityContext.runAsUser: Invalid value: 1000: must be in the ranges:
    [1001030000, 1001039999]
