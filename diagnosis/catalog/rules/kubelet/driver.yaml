name: kubelet and container runtime
name_ja: kubelet とコンテナランタイム
