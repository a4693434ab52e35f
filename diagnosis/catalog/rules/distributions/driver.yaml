name: Kubernetes distributions
name_ja: Kubernetes ディストリビューション
provisioners: [k8s.io/minikube-hostpath, microk8s.io/hostpath, docker.io/hostpath]
