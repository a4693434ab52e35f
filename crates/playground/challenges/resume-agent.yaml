title:
  en: Pause and resume an agent
  ja: エージェントを一時停止して再開する
description:
  en: The SandboxClaim `session-1` holds a pod, whose agent works on `notes.txt`, on a volume that `bind.sh` mounted into the running pod. End that session, and resume the work in a claim `session-2`. `on-node.sh` runs a command in a claim's emptyDir on the node, as in `sh on-node.sh session-1 'ls -A . data'`
  ja: SandboxClaim `session-1` が確保した Pod で、エージェントが `notes.txt` を編集している。そのボリュームは、`bind.sh` が実行中の Pod にマウントしたものだ。このセッションを終了し、クレーム `session-2` で作業を再開しよう。`on-node.sh` はノード上でコマンドを実行する。実行する場所は、指定したクレームの emptyDir だ。たとえば `sh on-node.sh session-1 'ls -A . data'` で中身が見える。
unit:
  en: Sandboxes and sites
  ja: サンドボックスと拠点
difficulty: hard
lesson: late-binding
scenario: late-binding
setup:
  - kubectl apply -f app.yaml
  - kubectl apply -f claim.yaml
  - sh bind.sh session-1
  - sh on-node.sh session-1 'for n in $(seq 200); do echo note-$n $RANDOM; done >> data/notes.txt'
data: [notes.txt]
checks:
  - text:
      en: '`session-1` and its pod are gone.'
      ja: '`session-1` とその Pod がなくなっている。'
    command: |
      test -z "$(kubectl get sandboxclaim session-1 --ignore-not-found -o name)" ||
        fail 'The claim still exists.' 'クレームがまだある。'
      test -z "$(kubectl get pods -l extensions.agents.x-k8s.io/claimed-by=session-1 -o name)" ||
        fail 'The pod still exists.' 'Pod がまだある。'
  - text:
      en: The agent of `session-2` has added its own line to the old `notes.txt`.
      ja: '`session-2` のエージェントが、元の `notes.txt` に自分の行を追記している。'
    command: |
      pod=$(kubectl get sandboxclaim session-2 -o jsonpath='{.status.sandbox.name}') ||
        fail 'There is no such claim.' 'このクレームがない。'
      kubectl exec "$pod" -- cat /work/data/notes.txt || fail 'Its pod does not see the file.' 'Pod からファイルが見えない。'
      kubectl exec "$pod" -- sh -c 'grep -q "from $HOSTNAME" /work/data/notes.txt' ||
        fail 'The agent has not started work.' 'エージェントが作業を始めていない。'
    prints: [notes.txt]
  - text:
      en: That agent writes to the PVC `notes`.
      ja: そのエージェントが PVC `notes` に書き込んでいる。
    command: |
      pod=$(kubectl get sandboxclaim session-2 -o jsonpath='{.status.sandbox.name}')
      kubectl exec "$pod" -- touch /work/data/probe
      pv=$(kubectl get pvc notes -o jsonpath='{.spec.volumeName}')
      ssh node-c "mount -t nfs $(kubectl get pv "$pv" -o jsonpath='{.spec.csi.volumeAttributes.ip}'):/$pv /mnt && test -f /mnt/probe"
traps:
  - text:
      en: The old agent was still working when it lost its volume, or when the new one started. Undo, and stop the old agent first.
      ja: 古いエージェントがまだ作業しているうちに、ボリュームを外したか、新しいエージェントを起動した。操作を元に戻して、先に古いエージェントを止めよう。
    command: |
      pod=$(kubectl get sandboxclaim session-2 -o jsonpath='{.status.sandbox.name}')
      ! kubectl exec "$pod" -- grep ' from ' /work/data/notes.txt | sed -n 2p | grep bye
hints:
  - en: When a pod ends, the kubelet deletes everything in its emptyDir, including what is mounted there. Unmount `data` first.
    ja: Pod が終了すると、kubelet は emptyDir の中身を、そこにマウントされているものも含めてすべて削除する。先に `data` をアンマウントしよう。
  - en: The mount is busy because the agent works in it. The agent's script in `app.yaml` shows what makes it stop.
    ja: マウントが busy なのは、エージェントがその中で作業しているからだ。エージェントの止め方は、`app.yaml` のスクリプトを読むと分かる。
  - en: 'The claim has a finalizer. With `kubectl edit sandboxclaim session-1`, delete `finalizers` and its item from `metadata`, and then delete the claim. Apply `claim.yaml` with the new name, and run `sh bind.sh session-2`.'
    ja: 'クレームにはファイナライザーがある。`kubectl edit sandboxclaim session-1` で `metadata` から `finalizers` とその項目を消し、クレームを削除する。`claim.yaml` を新しい名前で適用し、`sh bind.sh session-2` を実行しよう。'
solution:
  - kubectl delete sandboxclaim session-1 --wait=false
  - sh on-node.sh session-1 'rm .ready && sleep 1 && umount data'
  - |
    kubectl patch sandboxclaim session-1 --type=merge -p '{"metadata":{"finalizers":null}}'
  - sed s/session-1/session-2/ claim.yaml | kubectl apply -f -
  - sh bind.sh session-2
mistake:
  - kubectl delete sandboxclaim session-1 --wait=false
  - |
    kubectl patch sandboxclaim session-1 --type=merge -p '{"metadata":{"finalizers":null}}'
debrief:
  cause:
    en: The files are on a PVC that no pod refers to, so they can follow the session to any warm pod. For the same reason, Kubernetes does not know about the mount, and never unmounts it.
    ja: ファイルは PVC にあり、その PVC はどの Pod からも参照されていない。だからファイルは、セッションと一緒にどのウォーム Pod へでも移せる。同じ理由で Kubernetes はこのマウントを知らず、アンマウントもしない。
  trap:
    en: If you remove the finalizer before the unmount, the kubelet empties the volume along with the emptyDir. A finalizer on the pod does not prevent that. After `umount -l`, an agent that is still running can go on writing.
    ja: アンマウントの前にファイナライザーを外すと、kubelet が emptyDir と一緒にボリュームの中身も消す。Pod のファイナライザーでは防げない。`umount -l` の後も、動いているエージェントは書き込みを続けられる。
  production:
    en: Stop the agent, unmount, and only then release the claim. A drain or an eviction skips these steps, so keep backups of the volumes.
    ja: エージェントを止め、アンマウントし、その後でクレームを解放する。drain や退避ではこの手順が飛ばされるので、ボリュームのバックアップも取っておく。
