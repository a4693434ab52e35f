title: failed to recover v3 backend from snapshot
operation: etcd
persistence: permanent
confidence: likely
fault: etcd-data-damaged
patterns:
  - 'failed to recover v3 backend from snapshot'
  - 'recovering backend from snapshot error'
  - 'snap: snapshot file doesn''t exist'
  - 'freepages: failed to get all reachable pages'
  - 'panic: invalid freelist page'
  - 'panic: invalid page type'
  - 'panic: page*already freed'
  - 'Page expected to be*but self identifies as'
  - '/snap/db*invalid database'
  - 'walpb: crc mismatch'
  - 'wal: crc mismatch'
  - 'failed to read WAL, cannot be repaired'
  - 'read wal error*cannot be repaired'
  - 'wal: file not found'
  - 'wal: snapshot not found'
  - 'wal: slice bounds out of range'
  - 'wal: max entry size limit exceeded'
  - 'wal: file sequence numbers'
  - '[wal] max entry size limit exceeded'
context:
  - 'etcd['
  - 'etcdserver'
  - 'etcdmain'
  - 'etcd.service'
  - 'logs etcd-'
  - 'kube-system etcd-'
  - 'go.etcd.io/etcd'
  - 'k3s-io/etcd'
  - 'coreos/etcd'
  - 'mvcc/backend'
  - '/member/snap'
  - 'backend from snapshot'
  - 'snap: snapshot file'
  - 'wal: '
  - 'walpb: '
  - 'read WAL'
  - '[wal] max entry'
  - 'starting an etcd server'
  - 'etcd-version'
unless:
  - 'containerd/metadata'
  - 'containerd/containerd'
summary:
  en: >-
    An etcd member cannot start, likely because a power loss or disk fault damaged its database file
    or write-ahead log (WAL).
  ja: etcd メンバーが起動できません。電源断やディスク障害で、データベースファイルか先行書き込みログ(WAL)が破損した可能性があります。
explanation:
  en: >-
    A file under member/snap or member/wal in etcd's data directory is damaged, missing or out of
    date. This can also happen if the storage loses acknowledged writes, WAL files are deleted, or
    the directory was copied from a running member.
  ja: member/snap か member/wal のファイルが破損しているか、欠落しているか、古くなっています。完了した書き込みを失うストレージ、WAL ファイルの削除、稼働中のメンバーのディレクトリのコピーも原因になります。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    Run this on each of the other members, with etcd's client certificates. A majority is still
    healthy if they respond and one shows true under IS LEADER. Before etcd 3.4, set ETCDCTL_API=3.
  ja: etcd のクライアント証明書を指定して、ほかの各メンバーで実行します。応答があり、IS LEADER が true のメンバーがあれば、過半数は正常です。etcd 3.3 以前では ETCDCTL_API=3 を設定します。
fix:
  en: Stop the member, and keep its data as a backup.
  ja: メンバーを停止し、データをバックアップとして退避します。
  command: mv -T DATA_DIRECTORY/member member.bak
then:
  - en: >-
      If a majority is healthy, remove the member, run etcdctl member add, and start it with the
      printed settings.
    ja: 過半数が正常であれば、メンバーを外して etcdctl member add を実行し、表示された設定で起動します。
    command: etcdctl member remove MEMBER_ID
  - en: >-
      Otherwise, stop all members and API servers, and restore a snapshot. Start this member. Then
      move aside the data of any others, and add them again one at a time. This needs etcd 3.5.10 or
      later.
    ja: そうでなければ、すべてのメンバーと API サーバーを停止し、スナップショットを復元します。このメンバーを起動し、ほかのメンバーがあれば、データを退避してから 1 台ずつ追加し直します。etcd 3.5.10 以降が必要です。
    command: etcdutl snapshot restore SNAPSHOT_FILE --bump-revision 1000000000 --mark-compacted --data-dir DATA_DIRECTORY --name NAME --initial-cluster NAME=PEER_URL --initial-cluster-token etcd-restored --initial-advertise-peer-urls PEER_URL
risk:
  en: Restoring loses all changes since the snapshot. A single member's data may be the only copy.
  ja: 復元すると、スナップショット以降の変更はすべて失われます。単一メンバーのデータは唯一のコピーであることがあります。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/issues/11949
  - https://github.com/etcd-io/etcd/issues/14569
  - https://github.com/etcd-io/etcd/issues/16596
  - https://github.com/etcd-io/bbolt/blob/4e65d8fd8c1f47f9da9baec7f8728f93a3b84a70/db.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/etcd-io/etcd/issues/11220
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/storage/wal/wal.go
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/storage/wal/decoder.go
  - https://github.com/etcd-io/etcd/blob/005ef87b2f8a219630d1761cb67c90ae31fe9db7/server/embed/etcd.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/data_corruption.md
  - https://github.com/k3s-io/k3s/issues/3174
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/k3s-io/docs/blob/1097d66ea040d83b59a294b369051c556afaa9c8/docs/cli/etcd-snapshot.md
  - https://github.com/k3s-io/docs/blob/0c96e6d767cc3919f52e5c2669381474abf0d151/docs/datastore/ha-embedded.md
  - https://github.com/rancher/rke2-docs/blob/073b30daa2955751f1844ba7711f776de14bab2e/docs/datastore/backup_restore.md
examples:
  - >-
    panic: failed to recover v3 backend from snapshot
  - >-
    etcd[6323]: panic: freepages: failed to get all reachable pages (page 12: multiple references)
  - >-
    etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired
near_misses:
  - >-
    containerd[812]: panic: invalid freelist page: 56, page type is leaf
  - >-
    {"level":"info","msg":"created a new WAL segment"}
  - >-
    panic: freepages: failed to get all reachable pages (page 3: multiple references) goroutine 1
    [running]: go.etcd.io/bbolt.(*DB).freepages
causes:
  - id: k3s-etcd-database-damaged
    clues:
      - 'k3s['
      - '+k3s'
      - '/k3s'
      - 'k3s server'
      - 'k3s.service'
      - 'msg="*k3s'
      - 'rke2'
    fix:
      en: Stop k3s and back up its data. On RKE2, write rke2 for k3s.
      ja: k3s を停止し、データをバックアップします。RKE2 では k3s を rke2 に読み替えます。
      command: date +/var/lib/rancher/k3s/server.bak-%s | xargs cp -a /var/lib/rancher/k3s/server
    then:
      - en: >-
          If most servers are healthy, delete this Node, move server/db aside, and join it again
          with --server set to a healthy server. With --cluster-init instead, it starts a separate,
          empty cluster.
        ja: 過半数のサーバーが正常であれば、この Node を削除し、server/db を退避してから、--server に正常なサーバーを指定して参加させ直します。--cluster-init のままでは、空の別クラスターが起動します。
      - en: >-
          Otherwise, stop every server, and restore a file from server/db/snapshots on the first
          server. Give its full path. If S3 backups are configured, add --etcd-s3=false.
        ja: そうでなければ、すべてのサーバーを停止し、最初のサーバーで server/db/snapshots のファイルをフルパスで指定して復元します。S3 へのバックアップを設定している場合は、--etcd-s3=false を追加します。
        command: k3s server --cluster-reset --cluster-reset-restore-path=SNAPSHOT_FILE
      - en: Start that server. On the others, move server/db aside and start them.
        ja: そのサーバーを起動します。ほかのサーバーでは server/db を退避してから起動します。
    risk:
      en: >-
        Restoring loses all changes since the snapshot. A single member's data may be the only copy.
      ja: 復元すると、スナップショット以降の変更はすべて失われます。単一メンバーのデータは唯一のコピーであることがあります。
    examples:
      - >-
        k3s[812]: panic: failed to recover v3 backend from snapshot
