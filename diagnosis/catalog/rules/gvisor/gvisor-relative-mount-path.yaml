title: Mount.Destination must be an absolute path
operation: start-container
persistence: permanent
confidence: certain
patterns:
  - 'Mount.Destination must be an absolute path'
summary:
  en: gVisor cannot start the container because a mount destination is a relative path.
  ja: マウント先が相対パスのため、gVisor はコンテナを起動できません。
explanation:
  en: >-
    The path comes from a VOLUME instruction in the image's Dockerfile, or from a mountPath without
    a leading slash. runc tolerates this, so the same image can work outside the sandbox.
  ja: このパスは、イメージの Dockerfile の VOLUME 命令か、先頭にスラッシュのない mountPath に由来します。runc はこれを許容するため、同じイメージがサンドボックスの外では動くことがあります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Check whether the relative path in the error is listed under Mounts. If it is not, it comes from
    the image.
  ja: エラー中の相対パスを Mounts で探します。なければ、イメージに由来します。
fix:
  en: >-
    Make the VOLUME_NAME path absolute in the Dockerfile and rebuild the image, or add the leading
    slash to mountPath.
  ja: Dockerfile の VOLUME_NAME を絶対パスにしてイメージを再ビルドするか、mountPath の先頭にスラッシュを付けます。
lesson: late-binding
sources:
  - https://github.com/google/gvisor/blob/3c5eee17dc45659fb86843531074f38e78e0cc35/runsc/specutils/fs.go
  - https://github.com/mattermost/mattermost-docker-preview/issues/45
examples:
  - >-
    OCI runtime create failed: reading spec: Mount.Destination must be an absolute path: &{./data
    bind /var/lib/containerd/volumes/9541 [rbind rprivate rw]}
near_misses:
  - >-
    cwd "app" must be an absolute path
