name: Any CSI driver
name_ja: CSI ドライバー共通
