name: Node disk pressure
name_ja: ノードのディスク不足
