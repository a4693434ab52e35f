title:
  en: Late binding
  ja: 遅延バインディング
description:
  en: node-a and node-b run gVisor, and the cluster has Agent Sandbox (`v1alpha1`, which release 1.0 has removed) and the StorageClass `volume-pool-sc`. Paste the manifests and commands of GKE's guide, or use the files here. `kubectl apply -f app.yaml` warms up a pool, `kubectl apply -f claim.yaml` claims a pod, and `sh bind.sh session-1` mounts a volume in it while it runs.
  ja: node-a と node-b では gVisor が動いている。クラスターには Agent Sandbox (1.0 で削除された `v1alpha1`) と StorageClass `volume-pool-sc` がある。GKE のガイドのマニフェストとコマンドを貼り付けるか、ここにあるファイルを使おう。`kubectl apply -f app.yaml` でウォームプールを用意し、`kubectl apply -f claim.yaml` で Pod を 1 つ確保する。その後 `sh bind.sh session-1` で、実行中のその Pod にボリュームをマウントする。
scenario: late-binding
hints:
  - en: Remove `mountPropagation` or the `force-shared` annotation from the template before the pool starts, and read the agent's log after the mount. To replace a pool that is already running, use `kubectl delete sandboxes --all`.
    ja: プールを起動する前に、テンプレートから `mountPropagation` か `force-shared` アノテーションを消しておく。ボリュームをマウントしたら、エージェントのログを読んでみよう。起動済みのプールは `kubectl delete sandboxes --all` で入れ替えられる。
  - en: Run `sh on-node.sh session-1 'umount data'` while the agent works in the volume.
    ja: エージェントがボリューム内で作業している間に `sh on-node.sh session-1 'umount data'` を実行してみよう。
  - en: Delete the claimed pod while the volume is mounted, and watch the files on the disk.
    ja: 確保した Pod を、ボリュームをマウントしたまま削除して、ディスクのファイルを見てみよう。
