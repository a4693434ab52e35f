title: Ensure there is a file called ".ocdata"
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Ensure there is a file called ".ocdata"'
  - 'Ensure there is a file called ".ncdata"'
summary:
  en: >-
    Nextcloud cannot find its data, likely because the data volume is mounted at another path, is
    empty or is unreadable.
  ja: Nextcloud がデータを見つけられません。データのボリュームが別のパスにマウントされているか、空か、読み取れない可能性があります。
explanation:
  en: >-
    Nextcloud looks for a marker file, .ncdata or .ocdata, in its datadirectory. It cannot find the
    file if the subPath or PVC changed, a copy skipped hidden files, or www-data cannot enter the
    directory.
  ja: Nextcloud は datadirectory にある目印のファイル(.ncdata または .ocdata)を探します。subPath や PVC の変更、隠しファイルを除いたコピー、www-data が入れないディレクトリが原因になります。
confirm:
  command: ls -lan DATA_DIRECTORY
  en: >-
    In the container, check whether the users' folders and the marker file exist, and who owns them.
    Replace DATA_DIRECTORY with datadirectory from config.php.
  ja: コンテナ内で、config.php の datadirectory を指定して実行します。ユーザーのフォルダー、目印のファイル、所有者を確認します。
fix:
  en: >-
    Correct the PVC, mountPath or subPath so that the existing data appears at datadirectory, and
    make www-data its owner. Create the marker only if the users' folders are there.
  ja: 既存のデータが datadirectory に現れるように PVC、mountPath、subPath を修正し、所有者を www-data にします。目印のファイルは、ユーザーのフォルダーがある場合にだけ作成します。
risk:
  en: >-
    Creating the marker file in an empty directory makes Nextcloud treat the users' files as
    deleted, and sync clients may delete their copies.
  ja: 空のディレクトリに目印を作ると、Nextcloud はファイルがなくなったとみなし、同期クライアントがコピーを削除するおそれがあります。
sources:
  - https://github.com/nextcloud-snap/nextcloud-snap/issues/2409
  - https://github.com/truenas/apps/issues/1724
examples:
  - >-
    Your data directory is invalid. Ensure there is a file called ".ocdata" in the root of the data
    directory.
near_misses:
  - >-
    -rw-r--r-- 1 www-data root 0 Mar 7 15:54 .ocdata
