title:
  en: etcd in two sites
  ja: 2 拠点の etcd
description:
  en: cp-1, cp-2 and cp-3 each have an API server and a member of etcd. Start with `etcdctl endpoint status -w table`. Then switch off a site, the hypervisor or the VPN, and see whether `kubectl create namespace test` still works, and whether the pod in site-b keeps writing.
  ja: cp-1、cp-2、cp-3 は、それぞれ API サーバーと etcd のメンバーを持つ。まず `etcdctl endpoint status -w table` を実行しよう。次に拠点、ハイパーバイザー、VPN のどれかを止めてみよう。`kubectl create namespace test` はまだ通るだろうか。site-b の Pod は書き込みを続けるだろうか。
scenario: quorum
files:
  app.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: clock
    spec:
      selector:
        matchLabels: {app: clock}
      template:
        metadata:
          labels: {app: clock}
        spec:
          nodeSelector: {topology.kubernetes.io/zone: site-b}
          containers:
            - name: clock
              image: busybox
              command: [sh, -c, 'while true; do date +%T >> /data/clock.txt; sleep 30; done']
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
setup:
  - kubectl apply -f app.yaml
switches: [site-a, site-b, hv-1, vpn]
hints:
  - en: '`kubectl get nodes -L topology.kubernetes.io/zone,hypervisor` shows what the nodes share.'
    ja: ノードが何を共有しているかは `kubectl get nodes -L topology.kubernetes.io/zone,hypervisor` で分かる。
  - en: Your shell is in site-a. Run `sim disconnect vpn`, and try kubectl both here and after `ssh site-b`.
    ja: シェルは site-a にある。`sim disconnect vpn` を実行して、kubectl を試そう。次に `ssh site-b` で移動して、もう一度試そう。
  - en: '`sim power-off hv-1` stops only one machine, but two of the three etcd members run on it.'
    ja: '`sim power-off hv-1` で止まるマシンは 1 台だけだ。しかしその上では、etcd のメンバー 3 台のうち 2 台が動いている。'
