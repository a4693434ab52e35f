title: 'rollingUpdate: Forbidden: may not be specified when strategy `type` is ''Recreate'''
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'strategy.rollingUpdate: Forbidden: may not be specified when strategy'
summary:
  en: >-
    The Deployment cannot switch to the Recreate strategy because it still has rollingUpdate
    settings.
  ja: rollingUpdate の設定が残っているため、Deployment を Recreate 戦略に変更できません。
explanation:
  en: >-
    Recreate is the usual strategy for a ReadWriteOnce volume. The API server fills in rollingUpdate
    by default, and a patch that changes only the strategy type leaves that field in place. Some
    charts also always render rollingUpdate.
  ja: ReadWriteOnce のボリュームでは、通常 Recreate 戦略を使います。API サーバーはデフォルトで rollingUpdate を補うため、type だけを変更するパッチではこれが残ります。常に rollingUpdate を出力するチャートもあります。
confirm:
  command: kubectl describe deployment -n NAMESPACE
  en: Check whether the Deployment still shows RollingUpdateStrategy.
  ja: Deployment に RollingUpdateStrategy がまだ表示されていることを確認します。
fix:
  en: >-
    Remove rollingUpdate and change the type in one request, then apply your change again. If a
    chart renders rollingUpdate, also set it to null in the values.
  ja: 1 回のリクエストで rollingUpdate を取り除いて type を変更し、変更をもう一度適用します。チャートが rollingUpdate を出力する場合は、values でも null に設定します。
  action: use-recreate-strategy
risk:
  en: With the Recreate strategy, each update causes brief downtime.
  ja: Recreate では、更新のたびに短いダウンタイムが発生します。
sources:
  - https://github.com/bitnami/charts/issues/6078
  - https://github.com/helm/charts/issues/11309
  - https://github.com/pulumi/pulumi-kubernetes/issues/2843
examples:
  - >-
    Error: UPGRADE FAILED: cannot patch "wordpress" with kind Deployment: Deployment.apps
    "wordpress" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when
    strategy `type` is 'Recreate'
near_misses:
  - >-
    RollingUpdateStrategy: 25% max unavailable, 25% max surge
