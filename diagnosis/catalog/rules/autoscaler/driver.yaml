name: Node autoscalers
name_ja: ノードのオートスケーラー
