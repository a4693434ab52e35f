name: Kubernetes
