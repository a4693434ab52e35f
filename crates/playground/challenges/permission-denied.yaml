title:
  en: The application cannot write
  ja: アプリケーションが書き込めない
description:
  en: A security review made the shop run as user 1000, and it has been crashing ever since. Get it running with its data, without going back to root.
  ja: セキュリティレビューを受けてショップをユーザー 1000 で動かすようにしてから、クラッシュし続けている。root に戻さずに、データと一緒に起動させよう。
difficulty: medium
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
          securityContext:
            runAsUser: 1000
            runAsGroup: 1000
          containers:
            - name: web
              image: shop:1
              command: [sh, -c, 'date >> /data/orders.txt && sleep infinity']
              volumeMounts:
                - {name: data, mountPath: /data}
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
setup:
  - kubectl apply -f .before.yaml
  - kubectl exec deploy/web -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
  - kubectl apply -f app.yaml
  - sleep 5m
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`.
      ja: web がイメージ `shop:1` で Ready になっている。
    command: |
      kubectl rollout status deploy/web --timeout=1s
      test "$(kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | sort -u)" = shop:1
      kubectl exec deploy/web -- true
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: |
      kubectl exec deploy/web -- sh -c 'echo probe >> /data/orders.txt'
      test -z "$(kubectl get pods -l app=web -o jsonpath='{.items[*].spec.volumes[*].hostPath}')"
      kubectl delete pod -l app=web --timeout=1m
      kubectl rollout status deploy/web --timeout=1m
      kubectl exec deploy/web -- sh -c 'grep -q probe /data/orders.txt && cat /data/orders.txt'
    prints: [orders.txt]
  - text:
      en: The shop does not run as root, and other users cannot change its orders.
      ja: root で動いておらず、他のユーザーは注文を変更できない。
    command: |
      test "$(kubectl exec deploy/web -- id -u)" -ne 0
      test "$(kubectl exec deploy/web -- stat -c %A /data /data/orders.txt | grep -c -e '-.$')" = 2
hints:
  - en: '`kubectl logs deploy/web` has the error. The file belongs to root.'
    ja: '`kubectl logs deploy/web` にエラーがある。ファイルの所有者は root だ。'
  - en: With `fsGroup` in the pod's `securityContext`, the kubelet gives that group write access to the volume.
    ja: Pod の `securityContext` に `fsGroup` を指定すると、kubelet がそのグループにボリュームへの書き込み権限を与える。
solution:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":1000}}}}}'
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: Files on a volume keep the numeric owner that wrote them. `runAsUser` changes the process, but not the files.
    ja: ボリューム上のファイルは、書いたときの所有者 ID を保持する。`runAsUser` が変えるのはプロセスで、ファイルではない。
  trap:
    en: A new volume does not help, since it belongs to root too. Running as root or `chmod 777` undoes the review.
    ja: 新しいボリュームも root の所有なので、作り直しても直らない。root での実行や `chmod 777` は、レビューの意味をなくす。
  production:
    en: 'Set `fsGroup`, with `fsGroupChangePolicy: OnRootMismatch` for a large volume. NFS and hostPath volumes usually ignore it, and need `chown`.'
    ja: '`fsGroup` を指定し、大きなボリュームでは `fsGroupChangePolicy: OnRootMismatch` も付ける。NFS や hostPath では通常は効かないので、`chown` が必要になる。'
