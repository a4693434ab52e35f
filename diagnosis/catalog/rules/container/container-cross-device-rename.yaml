title: 'EXDEV: cross-device link not permitted, rename'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'Rename across devices not allowed'
  - 'Invalid cross-device link'
  - 'EXDEV: cross-device link not permitted'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'dpkg'
  - '/var/lib/docker'
  - '/var/lib/containerd'
  - 'failed to register layer'
  - 'falling back'
  - '.rustup'
  - 'site-packages'
  - 'node_modules'
summary:
  en: >-
    A rename or hard link failed, likely because the source and the destination are on different
    mounts.
  ja: 名前の変更またはハードリンクの作成に失敗しました。元と先が別々のマウントにある可能性があります。
explanation:
  en: >-
    Renames and hard links do not work across mounts, even between two subPath mounts of one PVC.
    Typically the application writes to /tmp and then moves the file to its volume. Renaming a
    directory that comes from the image can fail the same way.
  ja: どちらもマウントをまたいでは実行できません。同じ PVC の 2 つの subPath の間でも同様です。典型的には、アプリケーションが /tmp に書いたファイルをボリュームに移動するときに発生します。イメージに含まれるディレクトリの名前を変更する場合も、同じように失敗することがあります。
confirm:
  command: df SOURCE_DIRECTORY DESTINATION_DIRECTORY
  en: >-
    In the container, check whether the two directories have different mount points. Replace
    SOURCE_DIRECTORY and DESTINATION_DIRECTORY with the directories in the error.
  ja: コンテナ内で、エラーにある 2 つのディレクトリを指定して実行します。マウント先が異なることを確認します。
fix:
  en: >-
    Put both directories under one volumeMount, for example by setting TMPDIR to a directory on the
    volume. For MinIO, mount nothing else beneath a drive's path. In your own code, copy the file
    and then remove the original.
  ja: TMPDIR をボリューム上のディレクトリにするなどして、両方のディレクトリを 1 つの volumeMount の下に置きます。MinIO では、ドライブのパスの下にほかのものをマウントしません。自作のコードでは、ファイルをコピーしてから元のファイルを削除します。
risk:
  en: Changing mounts does not move existing files, so copy them first.
  ja: マウントを変更しても既存のファイルは移動しないため、先にコピーしてください。
sources:
  - https://github.com/minio/minio/issues/14750
  - https://github.com/stepchowfun/docuum/issues/109
  - https://github.com/ad-si/Transity/issues/32
  - https://github.com/minio/minio/issues/5080
examples:
  - >-
    Error: Rename across devices not allowed, please fix your backend configuration
    (/export/.minio.sys/tmp/a09fe8a7)->(/export/data/a.png)
  - >-
    ERROR Invalid cross-device link (os error 18)
  - >-
    Error: EXDEV: cross-device link not permitted, rename '/data/a.csv' -> '/tmp/a.csv'
near_misses:
  - >-
    dpkg: error processing archive: unable to make backup link of './usr/bin/a': Invalid
    cross-device link
