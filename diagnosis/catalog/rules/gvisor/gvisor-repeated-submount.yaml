title: repeated submounts are not supported with overlay optimizations
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'repeated submounts are not supported with overlay optimizations'
  - 'mount source already has a filestore file'
summary:
  en: >-
    gVisor cannot mount a volume, likely because the sandbox mounts it twice while each mount has
    its own overlay.
  ja: gVisor がボリュームをマウントできません。マウントごとにオーバーレイを持つ設定で、同じボリュームを 2 回マウントしている可能性があります。
explanation:
  en: >-
    With an overlay, runsc keeps a mount's changes in a backing file. Two independent overlays on
    one source would not see each other's writes, so the second is refused. This happens with
    --overlay2=all:self, or if a mount hint marks a shared volume as used by one container.
  ja: オーバーレイを使うと、runsc はマウントへの変更を専用のファイルに保存します。同じソースに独立したオーバーレイが 2 つあると互いの書き込みが見えないため、2 つ目は拒否されます。--overlay2=all:self の場合や、共有するボリュームをマウントヒントで単一コンテナ用と指定した場合に起こります。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: >-
    Look for a volume in more than one volumeMount, and check its dev.gvisor.spec.mount annotations.
  ja: 複数の volumeMount で使われているボリュームを探し、その dev.gvisor.spec.mount アノテーションを確認します。
fix:
  en: >-
    For an emptyDir, set the annotation dev.gvisor.spec.mount.NAME.share to pod, where NAME is the
    volume's name. Also set the type and options annotations with the same prefix, and allow
    dev.gvisor.* in containerd's pod_annotations. For other volumes, run runsc with the default
    --overlay2=root:self.
  ja: emptyDir では、アノテーション dev.gvisor.spec.mount.NAME.share(NAME はボリューム名)を pod にして type と options のヒントも指定し、containerd の pod_annotations で dev.gvisor.* を許可します。それ以外では、デフォルトの --overlay2=root:self を使います。
risk:
  en: >-
    Disabling a volume's overlay lets the sandbox write to the real volume. Allowing annotations in
    containerd's pod_annotations lets anyone who creates pods pass them to runsc.
  ja: オーバーレイを外すと、サンドボックスの書き込みが実際のボリュームに反映されます。pod_annotations で許可すると、Pod を作成できる人は誰でもそのアノテーションを runsc に渡せます。
lesson: late-binding
sources:
  - https://github.com/google/gvisor/blob/3c5eee17dc45659fb86843531074f38e78e0cc35/runsc/container/container.go
  - https://github.com/google/gvisor/blob/3c5eee17dc45659fb86843531074f38e78e0cc35/g3doc/user_guide/containerd/configuration.md
  - https://github.com/google/gvisor/blob/3c5eee17dc45659fb86843531074f38e78e0cc35/g3doc/user_guide/filesystem.md
examples:
  - >-
    creating gofer filestore files:
    "/var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~empty-dir/work" mount source already has a
    filestore file at "/proc/41/root/work/.gvisor.filestore.9a"; repeated submounts are not
    supported with overlay optimizations
near_misses:
  - >-
    failed to create filestore file inside "/work": permission denied
