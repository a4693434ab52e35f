title:
  en: Your first volume
  ja: はじめてのボリューム
description:
  en: '`kubectl` is the command that talks to a cluster. This one runs a single pod, which you can see in the picture. Click a command to put it at the prompt, and press Enter.'
  ja: '`kubectl` はクラスターを操作するコマンドだ。このクラスターでは、図にある Pod が 1 つ動いている。コマンドをクリックしてプロンプトに入れ、Enter を押そう。'
lesson: volumes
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
setup:
  - kubectl apply -f .before.yaml
  - kubectl label pod -l app=notes original=true
guided: true
checks:
  - text:
      en: Write the file `/data/note.txt` in the pod.
      ja: Pod の中にファイル `/data/note.txt` を書く。
    instruction:
      en: '`exec` runs a command inside the pod''s container: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
      ja: '`exec` は Pod のコンテナの中でコマンドを実行する: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
    command: kubectl exec deploy/notes -- test -s /data/note.txt
  - text:
      en: Delete the pod.
      ja: Pod を削除する。
    instruction:
      en: 'Updates and node failures replace pods all the time. The Deployment `notes` will start a new one: `kubectl delete pod -l app=notes`'
      ja: '更新やノードの障害で、Pod は頻繁に置き換わる。Deployment `notes` が新しい Pod を起動する: `kubectl delete pod -l app=notes`'
    command: |
      test -z "$(kubectl get pod -l original --ignore-not-found)"
      kubectl exec deploy/notes -- true
  - text:
      en: Give the pod a volume.
      ja: Pod にボリュームを追加する。
    instruction:
      en: '`kubectl exec deploy/notes -- cat /data/note.txt` finds nothing, because the file went with the old pod. The file in the editor adds a PersistentVolumeClaim (PVC), a request for a disk, and mounts it at `/data`: `kubectl apply -f app.yaml`'
      ja: '`kubectl exec deploy/notes -- cat /data/note.txt` は失敗する。ファイルは古い Pod と一緒に消えたからだ。エディターのファイルは、ディスクの要求である PersistentVolumeClaim (PVC) を追加して `/data` にマウントする: `kubectl apply -f app.yaml`'
    command: |
      kubectl get deploy notes -o yaml | grep -q claimName
      kubectl exec deploy/notes -- mount | grep -q ' /data '
  - text:
      en: Write `/data/note.txt` on the volume.
      ja: ボリュームに `/data/note.txt` を書く。
    instruction:
      en: 'The cluster has created a disk for the PVC, as a PersistentVolume (PV). This time the file goes there: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
      ja: 'クラスターは PVC のためにディスクを作り、PersistentVolume (PV) として登録した。今度はファイルがそこに書かれる: `kubectl exec deploy/notes -- sh -c ''echo hello > /data/note.txt''`'
    command: kubectl exec deploy/notes -- test -s /data/note.txt
  - text:
      en: Delete the pod, and keep the file.
      ja: Pod を削除しても、ファイルが残る。
    instruction:
      en: 'Watch the disk in the picture: `kubectl delete pod -l app=notes`'
      ja: '図のディスクに注目しよう: `kubectl delete pod -l app=notes`'
    command: kubectl exec deploy/notes -- sh -c 'test $(stat -c %Y /data/note.txt) -lt $(stat -c %Y /etc/hostname)'
solution:
  - kubectl exec deploy/notes -- sh -c 'echo hello > /data/note.txt'
  - kubectl delete pod -l app=notes
  - kubectl apply -f app.yaml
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
