title:
  en: Not started
  ja: 開始できない
description:
  en: No command runs until a challenge has started.
  ja: チャレンジが始まるまで、コマンドは実行できない。
