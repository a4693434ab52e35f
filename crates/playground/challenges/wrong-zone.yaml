title:
  en: The volume is in another zone
  ja: ボリュームが別のゾーンにある
description:
  en: Since the last change to its manifest, the shop cannot be scheduled. Get it running with its data.
  ja: マニフェストを変更してから、ショップの Pod がスケジュールされない。データを残したまま動くようにしよう。
difficulty: medium
lesson: volumes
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
      strategy:
        type: Recreate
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
      strategy:
        type: Recreate
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          nodeSelector:
            topology.kubernetes.io/zone: zone-2
          containers:
            - name: web
              image: shop:1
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
  - kubectl apply -f app.yaml
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`.
      ja: '`web` の Pod が、イメージ `shop:1` で Ready になっている。'
    command: is_ready deploy/web shop:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
hints:
  - en: Compare `kubectl describe pod -l app=web` with `kubectl describe pv pv-1`.
    ja: '`kubectl describe pod -l app=web` と `kubectl describe pv pv-1` を見比べよう。'
  - en: |-
      A zonal disk cannot move, so the pod has to. Remove these two lines from `app.yaml`, and press Apply:
      `nodeSelector:
        topology.kubernetes.io/zone: zone-2`
    ja: |-
      ゾーンディスクは移動できないので、Pod のほうを移す。`app.yaml` からこの 2 行を消して「適用」を押そう:
      `nodeSelector:
        topology.kubernetes.io/zone: zone-2`
solution:
  - kubectl rollout undo deployment/web
mistake:
  - kubectl delete pvc data
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: The new `nodeSelector` required zone-2, but the PV's node affinity ties its disk to zone-1. No node satisfies both.
    ja: 新しい `nodeSelector` は zone-2 を要求していた。しかしディスクは、PV のノードアフィニティで zone-1 に固定されている。両方を満たすノードはない。
  trap:
    en: Recreating the PVC makes the pod start in zone-2, with a new and empty disk.
    ja: PVC を作り直すと Pod は zone-2 で起動するが、ディスクは新しい空のものになる。
  production:
    en: Run the pod in the zone of its volume. To move the data to another zone, restore a snapshot there, and keep the old PV until you have checked the copy.
    ja: Pod は、ボリュームと同じゾーンで動かす。データを別のゾーンへ移すなら、そのゾーンでスナップショットから復元する。古い PV は、コピーを確認するまで残しておく。
