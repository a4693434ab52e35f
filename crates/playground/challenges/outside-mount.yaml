title:
  en: The volume stays empty
  ja: ボリュームが空のまま
description:
  en: 'The shop has a PVC, yet it lost its orders at the last restart. New ones are in `/var/lib/shop/orders.txt`. Make them survive restarts. First see which directory is on the disk: `kubectl get deploy -o yaml | grep mountPath:`'
  ja: 'ショップには PVC があるのに、前回の再起動で注文が消えた。新しい注文は `/var/lib/shop/orders.txt` にある。再起動しても残るようにしよう。まず、ディスクのマウント先を調べる: `kubectl get deploy -o yaml | grep mountPath:`'
difficulty: easy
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
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
setup:
  - kubectl apply -f app.yaml
  - kubectl exec deploy/web -- sh -c 'mkdir -p /var/lib/shop; for n in $(seq 200); do echo order-$n $RANDOM; done > /var/lib/shop/orders.txt'
data: [orders.txt]
checks:
  - text:
      en: The pods of `web` are ready, with the image `shop:1`.
      ja: '`web` の Pod が、イメージ `shop:1` で Ready になっている。'
    command: is_ready deploy/web shop:1
  - text:
      en: '`/var/lib/shop/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/var/lib/shop/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file deploy/web /var/lib/shop/orders.txt
    prints: [orders.txt]
hints:
  - en: 'Only the directory in `mountPath` is on the volume. In the output of this command, `overlay` is the container''s own filesystem: `kubectl exec deploy/web -- df /data /var/lib/shop`'
    ja: 'ボリューム上にあるのは `mountPath` のディレクトリだけだ。次のコマンドの出力にある `overlay` は、コンテナ自身のファイルシステムを表す: `kubectl exec deploy/web -- df /data /var/lib/shop`'
  - en: 'Changing `mountPath` replaces the pod, so copy the file to the volume first: `kubectl exec deploy/web -- cp /var/lib/shop/orders.txt /data/`'
    ja: '`mountPath` を変えると Pod が置き換わるので、先にファイルをボリュームへコピーする: `kubectl exec deploy/web -- cp /var/lib/shop/orders.txt /data/`'
  - en: |-
      After the copy, change the path near the end of `app.yaml`, and press Apply:
      `volumeMounts:
        - name: data
          mountPath: /var/lib/shop`
    ja: |-
      コピーしたら、`app.yaml` の終わり近くのパスを変えて「適用」を押そう:
      `volumeMounts:
        - name: data
          mountPath: /var/lib/shop`
solution:
  - kubectl exec deploy/web -- cp /var/lib/shop/orders.txt /data/
  - 'sed -i ''s|mountPath: /data|mountPath: /var/lib/shop|'' app.yaml'
  - kubectl apply -f app.yaml
mistake:
  - 'sed -i ''s|mountPath: /data|mountPath: /var/lib/shop|'' app.yaml'
  - kubectl apply -f app.yaml
debrief:
  cause:
    en: The volume was mounted at `/data`, but the shop writes to `/var/lib/shop`. That is the container's own filesystem, and nothing warns about it.
    ja: ボリュームは `/data` にマウントされていたが、ショップは `/var/lib/shop` に書く。そこはコンテナ自身のファイルシステムだが、警告は何も出ない。
  trap:
    en: Correcting `mountPath` replaces the pod, which deletes the only copy of the orders.
    ja: '`mountPath` を直すと Pod が置き換わる。注文は古い Pod の中にしかないので、一緒に消える。'
  production:
    en: 'Stop the writes and copy the data out before you change the pod. `readOnlyRootFilesystem: true` turns this mistake into an error on the first day.'
    ja: '書き込みを止めてデータをコピーしてから、Pod を変更する。`readOnlyRootFilesystem: true` にしておけば、この誤りは初日にエラーになる。'
