title: detected conn error (1020)
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'detected conn error (10'
  - 'Kernel reported iSCSI connection*error (10'
summary:
  en: >-
    The node lost an iSCSI connection, likely because the network stalled or the target, such as a
    Longhorn engine, restarted.
  ja: ノードの iSCSI 接続が切れました。ネットワークが滞ったか、Longhorn のエンジンなどのターゲットが再起動した可能性があります。
explanation:
  en: >-
    The initiator holds I/O while it reconnects, so a single error is usually harmless. After
    replacement_timeout, I/O fails and the filesystem can become read-only. Error 1020 means that
    the target closed the connection, and 1022 means that it did not respond to a ping.
  ja: イニシエーターは再接続の間 I/O を保留するため、1 回だけなら通常は影響がありません。replacement_timeout を過ぎると I/O が失敗し、ファイルシステムが読み取り専用になることがあります。1020 はターゲットが接続を閉じたこと、1022 は ping に応答しなかったことを示します。
confirm:
  command: dmesg -T | grep -iE 'conn error|session|I/O error'
  en: >-
    Compare the times of the connection errors with restarts of the storage server or of
    instance-manager pods. Run the command as root on the node.
  ja: ノードで root として実行します。ストレージサーバーや instance-manager Pod の再起動と時刻を比べます。
fix:
  en: >-
    Check the network path and the load on the target. For Longhorn, give the instance-manager pods
    enough CPU. Once the connection is stable, recreate pods whose volumes still return errors.
  ja: ネットワークの経路とターゲットの負荷を確認します。Longhorn では、instance-manager Pod に十分な CPU を割り当てます。接続が安定したら、ボリュームがエラーを返し続ける Pod を再作成します。
risk:
  en: Recreating a pod interrupts it, and writes that had not reached the volume are lost.
  ja: Pod を再作成すると処理が中断され、ボリュームに届いていなかった書き込みは失われます。
sources:
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/README
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/initiator.c
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-instance-manager-pods-are-restarted.md
examples:
  - >-
    kernel: connection438:0: detected conn error (1020)
near_misses:
  - >-
    iscsid: Connection1:0 to [target: iqn.2019-10.io.longhorn:data] is operational now
