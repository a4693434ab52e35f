title:
  en: From the lesson
  ja: レッスンの続き
description:
  en: This is the cluster of the figure, as you left it. Start with `kubectl get pods,pvc,pv`.
  ja: 図で操作したクラスターをそのまま引き継いでいる。まず `kubectl get pods,pvc,pv` を実行しよう。
# Only a challenge that is made from this cluster runs it.
setup:
  - try: kubectl apply -f app.yaml
