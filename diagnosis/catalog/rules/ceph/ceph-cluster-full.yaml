title: HEALTH_ERR … full osd(s)
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'pool(s) full'
  - '[ERR] OSD_FULL'
  - 'HEALTH_ERR 1 full osd(s)'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: POOL_FULL'
summary:
  en: Ceph blocks writes because an OSD is full or a pool has reached its quota.
  ja: OSD が満杯になったかプールがクォータに達したため、Ceph が書き込みを停止しています。
explanation:
  en: >-
    When any OSD reaches the full ratio, 95% by default, writes to every pool that uses it stop,
    even if other OSDs have space. Applications, mounts and provisioning then hang or fail. If no
    OSD is full, raise the pool's quota with ceph osd pool set-quota.
  ja: いずれかの OSD が full ratio(デフォルトは 95%)に達すると、ほかの OSD に空きがあっても、その OSD を使うすべてのプールへの書き込みが止まります。その結果、アプリケーション、マウント、プロビジョニングが停止または失敗します。満杯の OSD がない場合は、ceph osd pool set-quota でプールのクォータを引き上げます。
confirm:
  command: ceph osd df
  en: >-
    In the Rook toolbox or on a Ceph host, check each OSD's %USE. If no OSD is full, ceph health
    detail shows the pool that reached its quota.
  ja: Rook の toolbox か Ceph のホストで実行し、%USE を確認します。満杯の OSD がなければ、ceph health detail でクォータに達したプールがわかります。
fix:
  en: In the Rook toolbox, note the current full_ratio, which is 0.95 by default.
  ja: Rook の toolbox で、現在の full_ratio (デフォルトは 0.95) を控えます。
  command: ceph osd dump | grep full_ratio
then:
  - en: Pause the writers, then raise the ratio slightly, such as from 0.95 to 0.96.
    ja: 書き込みを止めてから、0.95 から 0.96 のように比率を少し上げます。
    risky: true
    command: ceph osd set-full-ratio NEW_RATIO
  - en: Add OSDs, or back up and remove unneeded data.
    ja: OSD を追加するか、不要なデータをバックアップしてから削除します。
  - en: Restore the ratio that you noted.
    ja: 比率を、控えておいた値に戻します。
    command: ceph osd set-full-ratio OLD_RATIO
risk:
  en: >-
    If writers keep running after you raise the ratio, an OSD can fill completely and never start
    again.
  ja: 比率を上げた後も書き込みが続くと、OSD が完全に埋まり、起動できなくなることがあります。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/deploy/examples/monitoring/localrules.yaml
  - https://github.com/canonical/hotsos/issues/474
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
examples:
  - >-
    health: HEALTH_ERR 1 full osd(s) 13 pool(s) full
near_misses:
  - >-
    HEALTH_WARN 1 nearfull osd(s); 11 pool(s) nearfull
  - >-
    Health check cleared: POOL_FULL (was: 1 pool(s) full)
