title: failed to upgrade since upgrading from … is not supported
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'failed to upgrade since upgrading from * is not supported'
  - 'failed to upgrade since downgrading from * is not supported'
summary:
  en: >-
    Longhorn refuses to start this version because the upgrade skips a minor version or is a
    downgrade.
  ja: マイナーバージョンを飛ばすアップグレードかダウングレードのため、Longhorn はこのバージョンの起動を拒否しました。
explanation:
  en: >-
    Longhorn records its version in the cluster and upgrades only one minor version at a time. The
    record can also be left over from an earlier installation.
  ja: Longhorn はバージョンをクラスターに記録し、マイナーバージョンを 1 つずつしかアップグレードしません。以前のインストールの記録が残っていることもあります。
confirm:
  command: kubectl get settings.longhorn.io current-longhorn-version -n longhorn-system
  en: Check which version Longhorn has recorded.
  ja: 記録されているバージョンが表示されます。
fix:
  en: >-
    Reapply the chart or manifest of the recorded version, then upgrade through each minor version
    in turn.
  ja: 記録されているバージョンのチャートかマニフェストを適用し直し、マイナーバージョンを順にアップグレードします。
risk:
  en: >-
    Back up the volumes before upgrading. Do not uninstall Longhorn to get past this error, because
    uninstalling deletes the volumes.
  ja: アップグレードの前にボリュームをバックアップしてください。ボリュームが削除されるため、このエラーを回避する目的で Longhorn をアンインストールしないでください。
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/upgrade/util/util.go
examples:
  - >-
    failed to upgrade since upgrading from v1.5.3 to v1.7.2 for minor version is not supported
near_misses:
  - >-
    Upgrading from v1.6.2 to v1.7.2
