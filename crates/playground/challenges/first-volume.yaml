title:
  en: Your first volume
  ja: はじめてのボリューム
description:
  en: A cluster is a group of machines, called nodes. A pod is a running app on one of them, and `kubectl` controls it all. Click each command, and press Run.
  ja: クラスターは、ノードと呼ぶマシンの集まりだ。Pod はその上で動くアプリで、どれも `kubectl` で操作する。コマンドをクリックして「実行」を押そう。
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
    kind: Deployment
    metadata:
      name: notes
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels: {app: notes}
      template:
        metadata:
          labels: {app: notes}
        spec:
          containers:
            - name: notes
              image: busybox
              command: [sh, -c, 'mkdir -p /data; sleep infinity']
setup:
  - kubectl apply -f .before.yaml
  - kubectl label pod -l app=notes original=true
guided: true
checks:
  - text:
      en: Write the file `/data/note.txt` in the pod.
      ja: Pod の中にファイル `/data/note.txt` を書く。
    instruction:
      en: '`exec` runs what follows `--` in the pod''s container, the box that holds the app and its files: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
      ja: '`exec` は、`--` の後のコマンドを Pod のコンテナ (アプリとファイルの入れ物) で実行する: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
    command: kubectl exec deploy/notes -- test -s /data/note.txt
  - text:
      en: Delete the pod.
      ja: Pod を削除する。
    instruction:
      en: 'Updates and node failures replace pods all the time. A Deployment, here `notes`, starts a new one each time: `kubectl delete pod -l app=notes`'
      ja: '更新やノードの障害で、Pod は頻繁に置き換わる。Deployment `notes` が新しい Pod を起動する: `kubectl delete pod -l app=notes`'
    command: |
      test -z "$(kubectl get pod -l original --ignore-not-found)"
      kubectl exec deploy/notes -- test ! -e /data/note.txt
  - text:
      en: Try to read the file in the new pod.
      ja: 新しい Pod でファイルを読んでみる。
    instruction:
      en: '`cat` prints a file. Expect an error, or else delete the pod again: `kubectl exec deploy/notes -- cat /data/note.txt`'
      ja: '`cat` はファイルを表示する。エラーにならなければ、もう一度 Pod を削除しよう: `kubectl exec deploy/notes -- cat /data/note.txt`'
    seen: [notes, note.txt, No such file]
    command: kubectl exec deploy/notes -- true
  - text:
      en: 'Give the pod a volume at `/data`: a disk that outlives it.'
      ja: Pod より長く残るディスク (ボリューム) を `/data` に追加する。
    instruction:
      en: 'The file went with the old pod. The editor now has `app.yaml`, which adds a PersistentVolumeClaim (PVC), a request for a disk, and mounts it: the disk appears as `/data`. Apply it: `kubectl apply -f app.yaml`'
      ja: 'ファイルは古い Pod と一緒に消えた。エディターに現れた `app.yaml` は、ディスクの要求である PersistentVolumeClaim (PVC) を追加してマウントする。ディスクが `/data` として見えるようになる。適用しよう: `kubectl apply -f app.yaml`'
    files:
      app.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: notes
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: notes
        spec:
          replicas: 1
          strategy:
            type: Recreate
          selector:
            matchLabels: {app: notes}
          template:
            metadata:
              labels: {app: notes}
            spec:
              containers:
                - name: notes
                  image: busybox
                  command: [sh, -c, 'mkdir -p /data; sleep infinity']
                  volumeMounts:
                    - {name: data, mountPath: /data}
              volumes:
                - name: data
                  persistentVolumeClaim: {claimName: notes}
    command: |
      kubectl get deploy notes -o yaml | grep -q claimName
      kubectl exec deploy/notes -- mount | grep -q ' /data '
  - text:
      en: See that the PVC has its disk.
      ja: PVC にディスクがあることを確かめる。
    instruction:
      en: 'The cluster has created the disk as a PersistentVolume (PV). A PVC is Pending until it has one, and then Bound: `kubectl get pvc`'
      ja: 'クラスターはディスクを作り、PersistentVolume (PV) として登録した。PVC は PV を得るまで Pending で、得ると Bound になる: `kubectl get pvc`'
    seen: [Bound]
    command: kubectl get pvc | grep -q Bound
  - text:
      en: Write `/data/note.txt` on the volume.
      ja: ボリュームに `/data/note.txt` を書く。
    instruction:
      en: 'This time the same command writes to the disk: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
      ja: '同じコマンドが、今度はディスクに書き込む: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
    command: kubectl exec deploy/notes -- test -s /data/note.txt
  - text:
      en: Delete the pod, and keep the file.
      ja: Pod を削除しても、ファイルが残る。
    instruction:
      en: 'Watch the disk in the picture: `kubectl delete pod -l app=notes`'
      ja: '図のディスクに注目しよう: `kubectl delete pod -l app=notes`'
    command: kubectl exec deploy/notes -- sh -c 'test $(stat -c %Y /data/note.txt) -lt $(stat -c %Y /etc/hostname)'
hints:
  - en: If the suggested command no longer works, press Undo until it does. In the editor, Revert takes back your changes to the file.
    ja: 提示されたコマンドで進めなくなったら、進めるところまで「元に戻す」を押そう。ファイルの変更は、エディターの「最初の内容に戻す」で取り消せる。
solution:
  - kubectl exec deploy/notes -- sh -c 'echo hello > /data/note.txt'
  - kubectl delete pod -l app=notes
  - kubectl exec deploy/notes -- cat /data/note.txt
  - kubectl apply -f app.yaml
  - kubectl get pvc
  - kubectl exec deploy/notes -- sh -c 'echo hello > /data/note.txt'
  - kubectl delete pod -l app=notes
debrief:
  cause:
    en: 'A container''s own files end with the container. A PV is a separate object, so the next pod finds the file: `kubectl exec deploy/notes -- cat /data/note.txt`'
    ja: 'コンテナ自身のファイルは、コンテナと一緒に消える。PV は別のオブジェクトなので、次の Pod もファイルを読める: `kubectl exec deploy/notes -- cat /data/note.txt`'
  trap:
    en: The disk outlives pods, but not its PVC. By default, deleting the PVC deletes the disk too.
    ja: ディスクは Pod より長く残るが、PVC より長くは残らない。既定では、PVC を削除するとディスクも削除される。
  production:
    en: 'Put everything that must survive on a PVC, and test it as you just did: write, delete the pod, read.'
    ja: 残すべきものはすべて PVC に置き、今と同じ方法で試す。書いて、Pod を削除して、読む。
