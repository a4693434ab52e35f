title: waiting for healthy state of /PersistentVolumeClaim/
operation: apply
persistence: unknown
confidence: generic
patterns:
  - 'waiting for healthy state of /PersistentVolumeClaim/'
  - 'timeout waiting for: [PersistentVolumeClaim/'
  - 'resource PersistentVolumeClaim/*not ready'
  - 'resource not ready, name:*kind: PersistentVolumeClaim'
  - 'waiting for state to become ''Bound'' (last state: ''Pending'''
  - 'context deadline exceeded*with kubernetes_persistent_volume_claim'
  - 'context deadline exceeded*in resource "kubernetes_persistent_volume_claim'
summary:
  en: >-
    The deployment tool is waiting for a Pending PVC, likely because the PVC binds only after a pod
    uses it.
  ja: デプロイツールが Pending の PVC を待っています。Pod が使うまで PVC がバインドされない設定の可能性があります。
explanation:
  en: >-
    Helm, Argo CD, Flux and Terraform can wait for PVCs to be Bound, and a short wait is normal.
    With WaitForFirstConsumer, the wait never ends if the pod is created later, as with a CronJob or
    a later sync wave. In other cases, no StorageClass or PV matches the PVC, or provisioning
    failed.
  ja: Helm、Argo CD、Flux、Terraform は PVC が Bound になるのを待つことがあり、短い待機は正常です。WaitForFirstConsumer では、CronJob や後の sync wave などで Pod が後から作成されると、バインドされません。それ以外の場合は、一致する StorageClass や PV がないか、プロビジョニングに失敗しています。
confirm:
  command: kubectl describe pvc -n NAMESPACE
  en: >-
    Read the Pending PVC's events. A WaitForFirstConsumer event with no pod listed under Used By
    confirms the deadlock.
  ja: Pending の PVC のイベントを読みます。WaitForFirstConsumer で Used By に Pod がなければ、デッドロックです。
fix:
  en: >-
    Create the PVC and its pod in the same step or sync wave, or skip the wait: omit Helm's --wait,
    or set disableWait in a HelmRelease.
  ja: PVC と Pod を同じステップや sync wave で作成するか、待機を省略します。省略するには、Helm の --wait を外すか、HelmRelease に disableWait を設定します。
sources:
  - https://github.com/helm/helm/issues/10733
  - https://github.com/helm/helm/issues/10196
  - https://github.com/helm/helm/blob/e9b85e4de16ad45805843fb121748018cf89094b/pkg/kube/statuswait.go
  - https://github.com/argoproj/argo-cd/issues/12840
  - https://github.com/fluxcd/kustomize-controller/issues/709
  - https://github.com/hashicorp/terraform-provider-kubernetes/issues/2171
  - https://github.com/nebari-dev/nebari/issues/17
examples:
  - >-
    waiting for healthy state of /PersistentVolumeClaim/data
near_misses:
  - >-
    waiting for healthy state of apps/StatefulSet/web
causes:
  - id: terraform-waiting-for-pvc
    clues:
      - 'kubernetes_persistent_volume_claim'
      - 'waiting for state to become ''Bound'''
    summary:
      en: >-
        Terraform is waiting for a Pending PVC, likely because the PVC binds only after a pod uses
        it.
      ja: Terraform が Pending の PVC を待っています。Pod が使うまで PVC がバインドされない設定の可能性があります。
    fix:
      en: >-
        Set wait_until_bound = false in the kubernetes_persistent_volume_claim resource, so that
        Terraform goes on to create the pod.
      ja: Terraform が Pod の作成に進むように、kubernetes_persistent_volume_claim リソースに wait_until_bound = false を設定します。
    examples:
      - >-
        Error: timeout while waiting for state to become 'Bound' (last state: 'Pending', timeout:
        5m0s)
