title:
  en: Your own challenge
  ja: 自作のチャレンジ
description:
  en: Correct `challenge.yaml` in the editor, and press Preview.
  ja: エディターで `challenge.yaml` を修正し、「プレビュー」を押そう。
