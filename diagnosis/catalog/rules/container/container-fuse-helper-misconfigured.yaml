title: '"fusermount": executable file not found'
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - '"fusermount": executable file not found'
  - 'only allowed if ''user_allow_other'' is set'
summary:
  en: >-
    The FUSE mount failed because the fusermount helper is missing or is not configured to permit
    allow_other.
  ja: fusermount ヘルパーがないか、allow_other を許可する設定になっていないため、FUSE のマウントに失敗しました。
explanation:
  en: >-
    FUSE clients mount through fusermount, which FUSE 3 names fusermount3. A user other than root
    can pass allow_other only if /etc/fuse.conf permits it.
  ja: FUSE クライアントは fusermount(FUSE 3 では fusermount3)を通じてマウントします。root 以外のユーザーが allow_other を指定できるのは、/etc/fuse.conf で許可されている場合だけです。
confirm:
  command: ls -l /bin/fusermount* /usr/bin/fusermount* /etc/fuse.conf
  en: >-
    Check whether the fusermount helper and /etc/fuse.conf exist where the FUSE client runs, which
    is usually in the container.
  ja: FUSE クライアントが動く場所(通常はコンテナ内)で実行し、どのファイルがあるか確認します。
fix:
  en: >-
    If the helper is missing, install the fuse or fuse3 package in the image, whichever provides the
    command in the error. If the error mentions allow_other, add the line user_allow_other to
    /etc/fuse.conf, or remove the option.
  ja: ヘルパーがない場合は、エラー中の名前のコマンドを含む fuse または fuse3 パッケージをイメージにインストールします。allow_other については、/etc/fuse.conf に user_allow_other の行を追加するか、オプションを外します。
risk:
  en: Enabling allow_other lets other users access the mounted files.
  ja: allow_other を使うと、他のユーザーもマウントされたファイルにアクセスできます。
sources:
  - https://github.com/libfuse/libfuse/blob/e8d407ce93bf0d87efe7bbfafdfbd3c471597a02/util/fusermount.c
  - https://github.com/pytorch/ci-infra/pull/876
examples:
  - >-
    failed to mount FUSE fs: fusermount: exec: "fusermount": executable file not found in $PATH
  - >-
    fusermount: option allow_other only allowed if 'user_allow_other' is set in /etc/fuse.conf
near_misses:
  - >-
    exec: "bash": executable file not found in $PATH
