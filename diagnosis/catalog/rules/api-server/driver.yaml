name: Kubernetes API server
name_ja: Kubernetes API サーバー
