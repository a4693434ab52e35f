title:
  en: From the lesson
  ja: レッスンの続き
description:
  en: This is the cluster of the figure, as you left it. Start with `kubectl get pods,pvc,pv`.
  ja: 図で操作したクラスターをそのまま引き継いでいる。まず `kubectl get pods,pvc,pv` を実行しよう。
# This setup runs only in a challenge that the reader makes from this cluster.
setup:
  - try: kubectl apply -f app.yaml
