title: Another process is initializing Nextcloud. Waiting … seconds
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'Another process is initializing Nextcloud. Waiting * seconds'
summary:
  en: >-
    Nextcloud waits for its initialization lock, likely because a probe killed the first start while
    it copied files to a slow volume.
  ja: Nextcloud が初期化のロックを待っています。遅いボリュームへのファイルのコピー中に、プローブが最初の起動を強制終了した可能性があります。
explanation:
  en: >-
    The first start and each upgrade copy thousands of small files, which takes minutes on NFS. The
    wait is normal while another replica is still copying. Older images leave the lock behind when
    they are killed.
  ja: 初回の起動とアップグレードでは多数の小さなファイルをコピーするため、NFS では数分かかります。別のレプリカがコピー中であれば、この待機は正常です。古いイメージは、強制終了されるとロックを残します。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check the pod's events for failed probes and Killing events.
  ja: プローブの失敗と Killing のイベントを探します。
fix:
  en: Start with one replica, and enable a startup probe that allows at least ten minutes.
  ja: レプリカを 1 つにして、10 分以上待つ startup probe を有効にします。
  yaml: |
    # values.yaml
    replicaCount: 1
    startupProbe:
      enabled: true
      periodSeconds: 10
      failureThreshold: 90
then:
  - en: >-
      If no pod is still copying, back up the volume and remove
      /var/www/html/nextcloud-init-sync.lock.
    ja: コピー中の Pod がなければ、ボリュームをバックアップしてから /var/www/html/nextcloud-init-sync.lock を削除します。
    risky: true
risk:
  en: >-
    Removing the lock file during a running upgrade can damage the installation. Make a backup
    first.
  ja: アップグレードの実行中にロックを削除すると、インストールが壊れるおそれがあります。先にバックアップしてください。
sources:
  - https://github.com/nextcloud/helm/issues/230
  - https://github.com/nextcloud/docker/issues/1582
  - https://github.com/helm/charts/issues/22920
examples:
  - >-
    Another process is initializing Nextcloud. Waiting 20 seconds...
near_misses:
  - >-
    Initializing nextcloud 21.0.4.1 ...
  - >-
    Another process is initializing Nextcloud. Waiting...
