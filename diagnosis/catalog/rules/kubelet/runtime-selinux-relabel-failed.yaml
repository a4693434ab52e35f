title: SELinux relabeling of … is not allowed
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'relabel failed /'
  - 'relabel failed "/'
  - 'failed to apply OCI options: relabel'
  - 'SELinux relabeling of*is not allowed'
summary:
  en: >-
    The runtime cannot set SELinux labels on a volume, likely because its filesystem rejects the
    change or its files are changing.
  ja: ランタイムがボリュームに SELinux ラベルを設定できません。ファイルシステムが変更を拒否しているか、ファイルが変化している可能性があります。
explanation:
  en: >-
    The end of the message gives the reason. NFS and other filesystems without labels do not support
    relabeling, and a read-only mount rejects it. If the message reports a missing file, another
    container removed that file during relabeling.
  ja: 理由はメッセージの末尾にあります。NFS などラベルのないファイルシステムはこの操作に対応せず、読み取り専用のマウントは拒否します。ファイルが存在しない場合は、処理中に別のコンテナが削除しています。
confirm:
  command: findmnt -T VOLUME_PATH
  en: >-
    On the node, check the volume's filesystem type and whether it is mounted read-only (ro).
    Use the path in the error (VOLUME_PATH).
  ja: エラーにあるパスを指定してノードで実行します。ファイルシステムの種類と、ro の有無を確認します。
fix:
  en: >-
    Mount the volume with a fixed SELinux label by adding a context option to the PV's mountOptions.
    If the mount is stale or became read-only, fix the storage and restart the pod.
  ja: PV の mountOptions に context オプションを追加し、固定の SELinux ラベルでボリュームをマウントします。マウントが無効になっているか読み取り専用に変わっている場合は、ストレージを復旧して Pod を再起動します。
  by_hand: [stop-pods]
values:
  VOLUME_PATH: 'SELinux relabeling of * is not allowed'
risk:
  en: >-
    If you mount the volume with a fixed SELinux label that has no categories (such as c1,c2),
    SELinux allows any container that mounts the volume to access its files.
  ja: カテゴリー(c1,c2 など)のない固定の SELinux ラベルでマウントすると、SELinux はそのボリュームをマウントするどのコンテナにもアクセスを許可します。
sources:
  - https://github.com/cri-o/cri-o/blob/f954a17e505f8931e91004403b5f5eac71ab6085/server/label_linux.go
  - https://github.com/containerd/containerd/issues/8882
  - https://github.com/moby/moby/issues/31255
  - https://github.com/podman-container-tools/podman/issues/2034
examples:
  - >-
    SELinux relabeling of /var/lib/docker/volumes/nfstest/_data is not allowed: "operation not
    supported"
near_misses:
  - >-
    Skipping relabel for /data because of super privileged container (type: spc_t)
