title:
  en: An empty cluster
  ja: 空のクラスター
description:
  en: Apply your own YAML, write some data, and break something. Then make it a challenge for a colleague. To lose a node for good, run `sim break node-a`.
  ja: 自分の YAML を適用し、データを書いて、何かを壊そう。その状態をチャレンジにして同僚に送れる。ノードは `sim break node-a` で完全に故障させられる。
