title: Shutdown broker because all log dirs in … have failed
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'Shutdown broker because all log dirs in'
  - 'Shutdown broker because none of the specified log dirs'
summary:
  en: >-
    Kafka stopped after an I/O error in its log directory, likely because the volume is full,
    unwritable or disconnected.
  ja: ログディレクトリでの I/O エラーにより、Kafka が停止しました。ボリュームが満杯、書き込み不可、または切断されている可能性があります。
explanation:
  en: >-
    Kafka takes a log directory offline at the first I/O error, and exits when none is left. The
    cause appears earlier in the pod's log.
  ja: Kafka は I/O エラーが起きたログディレクトリをオフラインにし、使えるものがなくなると終了します。原因はこれより前の行にあります。
confirm:
  command: kubectl logs POD_NAME -n NAMESPACE --previous
  en: Find the first exception that names a file in the log directory.
  ja: ログディレクトリ内のファイル名を含む最初の例外を探します。
fix:
  en: >-
    If the volume is full, expand the PVC and limit retention. For AccessDeniedException, set
    fsGroup or correct the directory's owner. For I/O errors, restore the storage and restart the
    pod.
  ja: ボリュームが満杯なら、PVC を拡張して保持量を制限します。AccessDeniedException なら、fsGroup を設定するかディレクトリの所有者を修正します。I/O エラーなら、ストレージを復旧してから Pod を再起動します。
  by_hand: [stop-pods]
risk:
  en: >-
    Shortening retention discards older messages. Do not delete log segments manually, because they
    contain the messages. An expanded volume cannot be shrunk.
  ja: 保持期間を短縮すると、古いメッセージが失われます。ログセグメントにはメッセージが含まれるため、手動で削除しないでください。拡張したボリュームは縮小できません。
sources:
  - https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/core/src/main/scala/kafka/log/LogManager.scala
  - https://github.com/strimzi/strimzi-kafka-operator/issues/2551
examples:
  - >-
    ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed
  - >-
    ERROR Shutdown broker because none of the specified log dirs from /var/lib/kafka/data/kafka-log2
    can be created or validated
near_misses:
  - >-
    Loading logs from log dirs ArraySeq(/var/lib/kafka/data)
