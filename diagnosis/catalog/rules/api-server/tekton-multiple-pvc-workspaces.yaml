title: more than one PersistentVolumeClaim is bound
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'more than one PersistentVolumeClaim is bound'
summary:
  en: >-
    Tekton rejected the TaskRun because it uses more than one PVC, which the Affinity Assistant does
    not allow.
  ja: TaskRun が複数の PVC を使っており、Affinity Assistant がそれを許可しないため、Tekton に拒否されました。
explanation:
  en: >-
    By default, Tekton runs all tasks that share a PVC workspace on one node. Two PVCs could be
    assigned to different nodes, so a task may use only one. The PVCs themselves are not at fault.
  ja: デフォルトでは、Tekton は PVC のワークスペースを共有するタスクを同じノードで実行します。2 つの PVC は別々のノードに割り当てられることがあるため、1 つのタスクで使える PVC は 1 つだけです。PVC 自体に問題はありません。
confirm:
  command: kubectl get configmap feature-flags -n tekton-pipelines -o yaml
  en: Check whether coschedule is set to workspaces or is not set.
  ja: coschedule が workspaces であるか、未設定であることを確認します。
fix:
  en: >-
    Bind the workspaces to one PVC with different subPath values. Alternatively, set coschedule to
    pipelineruns or disabled in the feature-flags ConfigMap. In v0.68 and earlier, also set
    disable-affinity-assistant to true.
  ja: 各ワークスペースを、subPath を変えて 1 つの PVC にバインドします。または、ConfigMap feature-flags の coschedule を pipelineruns か disabled にします。v0.68 以前では、disable-affinity-assistant も true にします。
risk:
  en: >-
    Changing the coschedule flag affects every pipeline. If you set it to disabled, parallel tasks
    on different nodes cannot share a ReadWriteOnce volume.
  ja: coschedule フラグの変更はすべてのパイプラインに影響します。disabled にすると、別々のノードで並列に動くタスクは ReadWriteOnce のボリュームを共有できません。
sources:
  - https://github.com/tektoncd/pipeline/issues/3480
  - https://github.com/tektoncd/pipeline/issues/4000
  - https://github.com/tektoncd/pipeline/blob/3ee1745ae5b2d9175b11917d7c1935eaad44910c/docs/affinityassistants.md
examples:
  - >-
    task backup has failed: more than one PersistentVolumeClaim is bound
near_misses:
  - >-
    pod has unbound immediate PersistentVolumeClaims
