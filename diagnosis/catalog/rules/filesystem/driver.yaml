name: File systems
name_ja: ファイルシステム
