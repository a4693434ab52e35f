title:
  en: The application cannot write
  ja: アプリケーションが書き込めない
description:
  en: A security review made the shop run as user 1000, and it has been crashing ever since. Get it running with its data, without going back to root.
  ja: セキュリティレビューを受けて、ショップをユーザー 1000 で動かすようにした。それ以来、ショップがクラッシュし続けている。root に戻さずに、データを残したまま動くようにしよう。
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
      ja: '`web` の Pod が、イメージ `shop:1` で Ready になっている。'
    command: is_ready deploy/web shop:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /data/orders.txt
    prints: [orders.txt]
  - text:
      en: The shop does not run as root, and other users cannot change its orders.
      ja: ショップが root で動いておらず、他のユーザーは注文を変更できない。
    command: |
      is_running deploy/web
      test "$(kubectl exec deploy/web -- id -u)" -ne 0 || fail 'It runs as root.' 'root で動いている。'
      test "$(kubectl exec deploy/web -- stat -c %A /data /data/orders.txt | grep -c -e '-.$')" = 2 ||
        fail 'Anyone can write to the file or its directory.' 'ファイルかディレクトリに、誰でも書き込める。'
hints:
  - en: '`kubectl logs deploy/web` has the error. The file belongs to root.'
    ja: '`kubectl logs deploy/web` でエラーを確認できる。ファイルの所有者は root だ。'
  - en: |-
      With `fsGroup`, the kubelet gives a group write access to the volume. In `app.yaml`, add `fsGroup` to the pod's `securityContext`, and press Apply:
      `securityContext:
        runAsUser: 1000
        fsGroup: 1000`
    ja: |-
      `fsGroup` を指定すると、kubelet がそのグループにボリュームへの書き込み権限を与える。`app.yaml` で Pod の `securityContext` に `fsGroup` を追加し、「適用」を押そう:
      `securityContext:
        runAsUser: 1000
        fsGroup: 1000`
solution:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":1000}}}}}'
mistake:
  - kubectl delete -f app.yaml
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: Files on a volume stay owned by the user ID that created them. `runAsUser` changes the user of the process, but not the owner of the files.
    ja: ボリューム上のファイルの所有者は、作成したときのユーザー ID のままだ。`runAsUser` はプロセスのユーザーを変えるが、ファイルの所有者は変えない。
  trap:
    en: A new volume does not help, since it belongs to root too. Running as root or `chmod 777` defeats the purpose of the security review.
    ja: 新しいボリュームも root の所有なので、作り直しても直らない。root で動かしたり `chmod 777` を使ったりすると、セキュリティレビューの意味がなくなる。
  production:
    en: 'Set `fsGroup`, with `fsGroupChangePolicy: OnRootMismatch` for a large volume. NFS and hostPath volumes usually ignore `fsGroup`, and need `chown`.'
    ja: '`fsGroup` を指定し、大きなボリュームでは `fsGroupChangePolicy: OnRootMismatch` も付ける。NFS や hostPath のボリュームでは通常 `fsGroup` が効かないので、`chown` が必要になる。'
