title: 'etcdserver: corrupt cluster'
operation: etcd
persistence: permanent
confidence: certain
fault: etcd-data-damaged
patterns:
  - 'etcdserver: corrupt cluster'
  - 'alarm:CORRUPT'
  - 'ALARM CORRUPT'
  - 'alarm raised*CORRUPT'
  - 'found data inconsistency with peers'
  - 'Detected compaction hash mismatch'
unless:
  - 'disarm'
summary:
  en: etcd's corruption check failed because the members hold different data.
  ja: メンバー間でデータが一致しないため、etcd の破損チェックに失敗しました。
explanation:
  en: >-
    Members compare hashes of their data. On a mismatch, a starting member exits, and a running
    cluster raises the CORRUPT alarm and refuses requests. Causes include disk faults, a data
    directory restored on only one member, and a bug in etcd 3.5.0 to 3.5.2.
  ja: メンバーはデータのハッシュを比較します。一致しないと、起動中のメンバーは終了し、稼働中のクラスターは CORRUPT アラームを出してリクエストを拒否します。ディスク障害、1 メンバーだけでのデータディレクトリの復元、etcd 3.5.0〜3.5.2 のバグなどが原因です。
confirm:
  command: etcdctl endpoint hashkv --cluster -w table
  en: >-
    Compare the members' hashes, using etcd's client certificates. Hashes are comparable only at the
    same revision (--rev) and compact revision (-w json). Suspect the member whose hash differs from
    the majority.
  ja: etcd のクライアント証明書を指定して実行します。ハッシュを比較できるのは、リビジョン(--rev)とコンパクション済みのリビジョン(-w json)が同じ場合だけです。そのうえで過半数と異なるメンバーが疑われます。
fix:
  en: >-
    Stop the member whose hash differs from the majority, and keep its data as a backup. If no
    majority agrees, restore all members from one snapshot instead.
  ja: ハッシュが過半数と異なるメンバーを停止し、データをバックアップとして退避します。過半数が一致しない場合は、代わりに全メンバーを同じスナップショットから復元します。
  command: mv -T DATA_DIRECTORY/member member.bak
then:
  - en: Remove it from the cluster. etcdctl member list shows its ID.
    ja: そのメンバーをクラスターから外します。ID は etcdctl member list で確認します。
    command: etcdctl member remove MEMBER_ID
  - en: Add it again, and start it with the settings that this prints.
    ja: メンバーを追加し直し、表示された設定で起動します。
    command: etcdctl member add NAME --peer-urls=PEER_URL
  - en: Clear the alarm. If you run etcd 3.5.0 to 3.5.2, upgrade.
    ja: アラームを解除します。etcd 3.5.0〜3.5.2 の場合はアップグレードします。
    command: etcdctl alarm disarm
risk:
  en: Replacing the wrong member discards the good data, so back up every member first.
  ja: 誤ったメンバーを置き換えると正しいデータが失われるため、先に全メンバーをバックアップしてください。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/data_corruption.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/corrupt.go
examples:
  - >-
    rpc error: code = DataLoss desc = etcdserver: corrupt cluster
near_misses:
  - >-
    initial corruption checking passed; no corruption
