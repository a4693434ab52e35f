title:
  en: The first minute
  ja: 最初の 1 分
description:
  en: This shop keeps its 200 orders inside a Kubernetes pod, a running copy of its app.
  ja: このショップは 200 件の注文を、Kubernetes の Pod (実行中のアプリ) の中に保存している。
placement:
  nodes:
    - {name: node-a, zone: zone-1}
setup:
  - |
    kubectl create -f - <<EOF
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: shop}
    spec:
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec: {containers: [{name: shop, image: nginx}]}
    EOF
  - kubectl exec shop-0 -- sh -c 'mkdir /data; for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
data: [orders.txt]
mistake:
  - kubectl delete pod shop-0
  - kubectl exec shop-0 -- cat /data/orders.txt
