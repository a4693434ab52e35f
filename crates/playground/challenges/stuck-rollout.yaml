title:
  en: A rollout never finishes
  ja: ロールアウトが終わらない
description:
  en: The update to `shop:2` has hung for ten minutes. Finish it, and keep the data.
  ja: '`shop:2` への更新が 10 分間止まっている。データを残したまま完了させよう。'
unit:
  en: Everyday faults
  ja: よくある障害
difficulty: medium
lesson: rollout
files:
  .before.yaml: |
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
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop:1
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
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
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop:2
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
setup:
  - kubectl cordon node-b node-c
  - kubectl apply -f .before.yaml
  - kubectl uncordon node-b node-c
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl cordon node-a
  - kubectl apply -f app.yaml
  - kubectl uncordon node-a
  - sleep 10m
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:2`.
      ja: '`web` の Pod が、イメージ `shop:2` で Ready になっている。'
    command: is_ready deploy/web shop:2
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
traps:
  - text:
      en: The pod is now tied to one node, and is down whenever that node is down. Change how the Deployment replaces its pod instead.
      ja: Pod が 1 台のノードに固定されてしまった。そのノードが止まると、Pod も止まる。代わりに、Deployment が Pod を置き換える方法を変えよう。
    command: |
      node=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
      kubectl get deploy/web -o jsonpath='{.spec.template.spec}' | grep -q $node
  - text:
      en: The next update can hang in the same way. Change the Deployment to prevent that.
      ja: 次の更新も同じように止まるおそれがある。そうならないように Deployment を変更しよう。
    command: |
      # The trap applies if the strategy, the scheduling and the access mode are unchanged, or if
      # another rollout hangs.
      kubectl get deploy/web -o yaml > /tmp/web.yaml
      test "$(grep -cE 'max.*: 25%' /tmp/web.yaml)" = 2 && ! grep -E 'nodeName|nodeSelector|affinity' /tmp/web.yaml &&
        ! kubectl get pvc | grep RWX && exit
      kubectl uncordon node-a node-b || true
      kubectl rollout restart deploy/web
      ! kubectl rollout status deploy/web --timeout=2m
hints:
  - en: '`kubectl describe pod -l app=web` shows what the new pod is waiting for.'
    ja: '`kubectl describe pod -l app=web` で、新しい Pod が何を待っているか分かる。'
  - en: |-
      The old pod and the new pod are waiting for each other. With the strategy `Recreate`, the old pod stops first. In `app.yaml`, add that strategy to the Deployment's `spec`, and press Apply:
      `spec:
        replicas: 1
        strategy: {type: Recreate}`
    ja: |-
      古い Pod と新しい Pod が、互いを待っている。strategy を `Recreate` にすると、古い Pod が先に止まる。`app.yaml` で Deployment の `spec` にこの strategy を追加し、「適用」を押そう:
      `spec:
        replicas: 1
        strategy: {type: Recreate}`
solution:
  - kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: A rolling update starts the new pod before it stops the old one. The new pod was on another node, and a ReadWriteOnce disk attaches to only one node at a time.
    ja: ローリングアップデートは、古い Pod を止める前に新しい Pod を起動する。今回、新しい Pod は別のノードに置かれた。しかし ReadWriteOnce のディスクは、同時に 1 つのノードにしかアタッチできない。
  trap:
    en: Deleting the old pod or scaling to 0 helps once at best, and reinstalling with `kubectl delete -f app.yaml` deletes the data.
    ja: 古い Pod の削除や 0 へのスケールは、その場しのぎにしかならない。`kubectl delete -f app.yaml` で入れ直すとデータが消える。
  production:
    en: Give a Deployment with a ReadWriteOnce volume the strategy `Recreate`, and accept the short outage.
    ja: ReadWriteOnce のボリュームを使う Deployment では、strategy を `Recreate` にし、短い停止を受け入れる。
