title:
  en: Your first volume
  ja: はじめてのボリューム
description:
  en: Move the shop's 200 orders out of its pod, to a disk that outlives it.
  ja: Pod の中にある 200 件の注文を、Pod より長く残るディスクへ移そう。
unit:
  en: Where files live
  ja: ファイルの置き場所
difficulty: easy
lesson: volumes
placement:
  nodes:
    - {name: node-a, zone: zone-1}
    - {name: node-b, zone: zone-1}
files:
  .before.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: shop
    spec:
      selector:
        matchLabels: {app: shop}
      template:
        metadata:
          labels: {app: shop}
        spec:
          containers:
            - name: shop
              image: nginx
setup:
  - kubectl apply -f .before.yaml
  - kubectl exec shop-0 -- sh -c 'mkdir /data; for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt'
data: [orders.txt]
guided: true
checks:
  - text:
      en: Look at the last orders.
      ja: 最新の注文を見る。
    instruction:
      en: '`kubectl` controls Kubernetes. Press this: `kubectl exec shop-0 -- tail -n 2 /data/orders.txt`'
      ja: '操作には `kubectl` を使う。これを押そう: `kubectl exec shop-0 -- tail -n 2 /data/orders.txt`'
    seen: [order-200]
    command: is_running shop-0
  - text:
      en: Copy them to your machine.
      ja: 注文を手元にコピーする。
    instruction:
      en: 'A running pod cannot be given a disk. A new pod will replace it, so get the file out first: `kubectl cp shop-0:/data/orders.txt orders.txt`'
      ja: '動いている Pod にディスクは足せない。Pod ごと置き換えることになるので、先にファイルを取り出しておく: `kubectl cp shop-0:/data/orders.txt orders.txt`'
    command: cat orders.txt
    prints: [orders.txt]
  - text:
      en: Give the shop a disk.
      ja: ショップにディスクを付ける。
    instruction:
      en: '`app.yaml` asks for a disk with a PersistentVolumeClaim (PVC). The cluster provisions it as a PersistentVolume (PV): `kubectl apply -f app.yaml`'
      ja: '`app.yaml` は PersistentVolumeClaim (PVC) でディスクを要求する。クラスターはそれを PersistentVolume (PV) として用意する: `kubectl apply -f app.yaml`'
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
        kind: StatefulSet
        metadata:
          name: shop
        spec:
          selector:
            matchLabels: {app: shop}
          template:
            metadata:
              labels: {app: shop}
            spec:
              containers:
                - name: shop
                  image: nginx
                  volumeMounts:
                    - {name: data, mountPath: /data}
              volumes:
                - name: data
                  persistentVolumeClaim: {claimName: data}
    command: |
      kubectl get pod shop-0 -o yaml | grep -q claimName
      kubectl exec shop-0 -- mount | grep -q ' /data '
  - text:
      en: Put the orders on the disk.
      ja: 注文をディスクに置く。
    instruction:
      en: 'The disk is attached to node-a, the machine that runs the pod, and mounted in the pod as `/data`: `kubectl cp orders.txt shop-0:/data/orders.txt`'
      ja: 'ディスクは、Pod が動くマシン node-a に繋がっている (アタッチ)。Pod には `/data` として見えている (マウント): `kubectl cp orders.txt shop-0:/data/orders.txt`'
    command: kubectl exec shop-0 -- cat /data/orders.txt
    prints: [orders.txt]
  - text:
      en: Delete the pod again.
      ja: もう一度 Pod を削除する。
    instruction:
      en: 'Without a disk, this would lose the orders. Watch the disk: `kubectl delete pod shop-0`'
      ja: 'ディスクがなければ、注文はこのコマンドで消えていた。ディスクに注目しよう: `kubectl delete pod shop-0`'
    command: kubectl exec shop-0 -- sh -c 'test $(stat -c %Y /data/orders.txt) -lt $(stat -c %Y /etc/hostname)'
  - text:
      en: Move the shop to another machine.
      ja: ショップを別のマシンへ移す。
    instruction:
      en: '`drain` closes a node to new pods (cordons it), and moves its pods away. Watch the disk follow the pod, step by step: `kubectl drain node-a`'
      ja: '`drain` はノードに新しい Pod が来ないようにし (cordon)、今ある Pod を立ち退かせる。ディスクが Pod を追う様子を順に見よう: `kubectl drain node-a`'
    command: kubectl get pod shop-0 -o jsonpath='{.spec.nodeName} {.status.phase}' | grep -q 'node-b Running'
  - text:
      en: Read the orders back.
      ja: 注文が残っているか確かめる。
    instruction:
      en: 'The shop has a new pod, on another node: `kubectl exec shop-0 -- tail -n 2 /data/orders.txt`'
      ja: 'ショップは今、別のノードの新しい Pod で動いている: `kubectl exec shop-0 -- tail -n 2 /data/orders.txt`'
    seen: [shop-0, order-200]
    command: kubectl exec shop-0 -- cat /data/orders.txt
    prints: [orders.txt]
hints:
  - en: If the suggested command no longer works, press Undo until it does. In the editor, Revert discards your changes to the file.
    ja: 提示されたコマンドで進めなくなったら、そのコマンドが通るようになるまで「元に戻す」を押そう。ファイルの変更は、エディターの「最初の内容に戻す」で取り消せる。
solution:
  - kubectl exec shop-0 -- tail -n 2 /data/orders.txt
  - kubectl cp shop-0:/data/orders.txt orders.txt
  - kubectl apply -f app.yaml
  - kubectl cp orders.txt shop-0:/data/orders.txt
  - kubectl delete pod shop-0
  - kubectl drain node-a
  - kubectl exec shop-0 -- tail -n 2 /data/orders.txt
debrief:
  cause:
    en: A pod's own files are deleted with the pod, but a PV stays. When the pod moves, the disk is unmounted and detached from the old node, and then attached and mounted on the new one.
    ja: Pod 自身のファイルは Pod と一緒に消えるが、PV は残る。Pod が移るときは、まずディスクを古い Pod から隠し (アンマウント)、ノードから外す (デタッチ)。それから次のノードに繋いで (アタッチ)、新しい Pod に見せる (マウント)。
  trap:
    en: The disk outlives pods, but not its PVC. By default, deleting the PVC deletes the disk too.
    ja: ディスクは Pod より長く残るが、PVC より長くは残らない。デフォルトでは、PVC を削除するとディスクも削除される。
  production:
    en: 'Put everything that must survive on a PVC, and test it as you just did: write, delete the pod, read.'
    ja: 残すべきものはすべて PVC に置き、今と同じ方法で試す。書いて、Pod を削除して、読む。
