title: 'starting sandbox: creating process: failed to load …: no such file or directory'
operation: start-container
persistence: unknown
confidence: generic
patterns:
  - 'creating process: failed to load /*no such file or directory'
summary:
  en: >-
    gVisor cannot find the container's command, likely because it is in a volume that the sandbox
    does not see, such as an image volume.
  ja: gVisor がコンテナのコマンドを見つけられません。イメージボリュームなど、サンドボックスから見えないボリュームにコマンドがある可能性があります。
explanation:
  en: >-
    A gVisor sandbox sees only the host paths that its runtime, runsc, shares with it. Users have
    reported that runsc does not share image volumes (volumes[].image). If the path is not in a
    volume, the error is not about storage: the command or its interpreter is missing from the
    image.
  ja: サンドボックスに見えるのは、runsc の gofer が提供するホストのパスだけです。gVisor の issue では、OCI イメージボリューム(volumes[].image)が渡されないと報告されています。パスがボリューム内でなければストレージの問題ではなく、コマンドかそのインタープリターがイメージにありません。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: >-
    Check whether the path in the error is under a mountPath, and whether that volume has an image
    field.
  ja: エラーのパスが mountPath の配下にあるか、そのボリュームに image フィールドがあるかを確認します。
fix:
  en: >-
    If the command is in an image volume, build it into the container's image instead, or copy it to
    an emptyDir with an init container. Otherwise, correct the command or the mountPath.
  ja: コマンドがイメージボリュームにある場合は、代わりにコンテナのイメージに含めるか、Init コンテナで emptyDir にコピーします。それ以外の場合は、コマンドか mountPath を修正します。
lesson: late-binding
sources:
  - https://github.com/google/gvisor/issues/14471
examples:
  - >-
    starting container: starting root container: starting sandbox: creating process: failed to load
    /opt/agent/bin/agent: no such file or directory : exit status 128
near_misses:
  - >-
    failed to load /etc/app/config.yaml: no such file or directory
