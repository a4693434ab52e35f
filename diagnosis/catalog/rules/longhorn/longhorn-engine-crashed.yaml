title: Engine of volume … dead unexpectedly, reattach the volume
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'Engine of volume*dead unexpectedly'
  - 'msg="I/O error" error="no backend available"'
  - 'R/W Timeout. No response received'
  - 'to ERR due to: r/w timeout'
  - 'bs_longhorn_request(*) fail to'
  - 'Cannot find the instance manager for the running instance'
summary:
  en: >-
    A Longhorn engine lost replicas or stopped while the volume was in use, likely because of a
    network, CPU or disk stall.
  ja: ボリュームの使用中に、Longhorn のエンジンがレプリカとの接続を失ったか停止しました。ネットワーク、CPU、ディスクの遅延が原因の可能性があります。
explanation:
  en: >-
    Replicas that time out are marked as failed, and the engine stops when none is left. A killed or
    evicted instance-manager pod has the same effect. Longhorn reattaches the volume, but existing
    mounts stay read-only or return I/O errors until the pod is recreated. To prevent crashes, use
    SSDs and a stable network, and reserve more CPU for instance managers.
  ja: タイムアウトしたレプリカは故障とみなされ、すべて失われるとエンジンが停止します。instance-manager Pod の強制終了や退避でも同じことが起こります。Longhorn はボリュームを再アタッチしますが、既存のマウントは Pod を再作成するまで読み取り専用になるか I/O エラーを返します。クラッシュを防ぐには、SSD と安定したネットワークを使い、instance manager 用の CPU の予約を増やします。
confirm:
  command: kubectl get events -n longhorn-system --sort-by=.lastTimestamp
  en: >-
    Check the events just before DetachedUnexpectedly for failed replicas, nodes going down, or a
    restarted instance-manager pod.
  ja: DetachedUnexpectedly の直前に、レプリカの故障、ノードの停止、instance-manager Pod の再起動がないかを確認します。
fix:
  en: >-
    By default, Longhorn replaces the pod itself. Only if the pod still gets I/O or read-only
    errors, scale the workload to zero.
  ja: デフォルトでは、Longhorn が自動で Pod を置き換えます。I/O エラーや読み取り専用のエラーが続く場合に限り、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: When the volume has detached, scale back to the previous number of replicas.
    ja: ボリュームがデタッチされたら、元のレプリカ数に戻します。
    action: start-workload
risk:
  en: Writes in progress during the crash may be lost. Do not delete the PVC.
  ja: クラッシュ時に処理中だった書き込みは失われていることがあります。PVC は削除しないでください。
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-readonly-or-io-error.md
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/volume_controller.go
  - https://github.com/longhorn/longhorn/issues/7313
  - https://github.com/longhorn/longhorn/issues/9721
  - https://github.com/longhorn/longhorn/issues/69
  - https://github.com/longhorn/longhorn/issues/1500
  - https://github.com/longhorn/longhorn/issues/2820
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.13.0/high-availability/recover-volume.md
examples:
  - >-
    Warning DetachedUnexpectedly volume/pvc-342e Engine of volume pvc-342e dead unexpectedly,
    reattach the volume
  - >-
    [pvc-157c-e-c620f47b] level=error msg="I/O error" error="no backend available"
  - >-
    time="2024-10-28T01:08:10Z" level=error msg="R/W Timeout. No response received in 8s"
    func="dataconn.(*Client).loop" file="client.go:148"
  - >-
    time="2018-06-10T08:35:28Z" level=error msg="Setting replica tcp://10.42.0.249:9502 to ERR due
    to: r/w timeout"
  - >-
    time="2020-08-27T03:32:52Z" level=error msg="Write timeout on replica 10.42.1.33:10001 seq=
    29908 size= 4 (kB)" tgtd: bs_longhorn_request(91) fail to write at 13022289920 for 28672
  - >-
    time="2021-07-24T09:00:48Z" level=warning msg="Cannot find the instance manager for the running
    instance pvc-dd45-r-5878c031, will mark the instance as state ERROR"
near_misses:
  - >-
    volume pvc-342e has been detached
