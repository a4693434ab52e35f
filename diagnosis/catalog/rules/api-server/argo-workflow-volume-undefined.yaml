title: volume '…' not found in workflow spec
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'volume ''*'' not found in workflow spec'
summary:
  en: >-
    Argo Workflows cannot create the pod because it mounts a volume that the running Workflow does
    not define.
  ja: 実行中の Workflow に定義されていないボリュームをマウントしているため、Argo Workflows が Pod を作成できません。
explanation:
  en: >-
    templateRef imports a single template, without the spec.volumes and spec.volumeClaimTemplates of
    its WorkflowTemplate. A mistyped volumeMounts name gives the same error.
  ja: templateRef が取り込むのは 1 つのテンプレートだけで、WorkflowTemplate の spec.volumes と spec.volumeClaimTemplates は含まれません。volumeMounts の名前の誤りでも同じエラーになります。
confirm:
  command: kubectl get workflows.argoproj.io -n NAMESPACE -o yaml
  en: >-
    Check whether the failed Workflow's spec has a volume or volumeClaimTemplate with the name in
    the error.
  ja: 失敗した Workflow の spec に、エラーに示された名前の volumes や volumeClaimTemplates の項目がないことを確認します。
fix:
  en: >-
    Define the volume in the calling Workflow, or under volumes in the template that mounts it. To
    use a WorkflowTemplate's whole spec, including volumeClaimTemplates, refer to it with
    workflowTemplateRef.
  ja: 呼び出す側の Workflow か、マウントするテンプレートの volumes にボリュームを定義します。volumeClaimTemplates を含む WorkflowTemplate の spec 全体を使うには、workflowTemplateRef で参照します。
sources:
  - https://github.com/argoproj/argo-workflows/issues/7606
  - https://github.com/argoproj/argo-workflows/issues/13977
  - https://github.com/argoproj/argo-workflows/issues/6677
examples:
  - >-
    task 'build' errored: volume 'workdir' not found in workflow spec
near_misses:
  - >-
    persistentvolumeclaim "workdir" not found
