title: 'unable to create config directory: mkdir …/udmrepo: read-only file system'
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'udmrepo: read-only file system'
  - 'udmrepo: permission denied'
overrides:
  - velero-repository-not-ready
summary:
  en: >-
    Velero cannot write Kopia's configuration, likely because its container has
    readOnlyRootFilesystem or no writable home directory.
  ja: Velero が Kopia の設定を書き込めません。コンテナが readOnlyRootFilesystem であるか、書き込めるホームディレクトリがない可能性があります。
explanation:
  en: >-
    Kopia keeps its configuration in udmrepo and its cache in .cache, both under the home directory.
    The volume being backed up is not at fault.
  ja: Kopia は、ホームディレクトリ以下の udmrepo に設定を、.cache にキャッシュを保存します。バックアップ対象のボリュームの問題ではありません。
confirm:
  command: kubectl get deployment velero -n velero -o yaml
  en: >-
    Check readOnlyRootFilesystem and runAsUser in the Velero Deployment. Do the same for the
    node-agent DaemonSet.
  ja: readOnlyRootFilesystem と runAsUser を確認します。node-agent の DaemonSet も同様に確認します。
fix:
  en: >-
    In both Velero and the node-agent, mount emptyDir volumes at the udmrepo path in the message and
    at .cache in the same parent directory. Then run the backup again.
  ja: Velero と node-agent の両方で、メッセージにある udmrepo のパスと、同じ階層の .cache に emptyDir をマウントします。その後、バックアップを再実行します。
risk:
  en: >-
    Adding volumes to Velero and the node-agent restarts their pods and interrupts running backups.
  ja: Velero と node-agent にボリュームを追加すると Pod が再起動し、実行中のバックアップが中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
  - https://github.com/velero-io/velero/issues/7456
examples:
  - >-
    backup repository is not ready: error to connect to repository: unable to write config file:
    unable to create config directory: mkdir /home/cnb/udmrepo: read-only file system
near_misses:
  - >-
    mkdir /home/node/.cache: read-only file system
