title: will not be deleted until all dependents are removed
operation: delete
persistence: unknown
confidence: certain
patterns:
  - 'will not be deleted until all dependents are removed'
summary:
  en: >-
    Rook blocks the deletion of a Ceph resource because pools, filesystems, buckets or users still
    depend on it.
  ja: プール、ファイルシステム、バケット、ユーザーなどがまだ依存しているため、Rook が Ceph リソースの削除を保留しています。
explanation:
  en: >-
    The message lists the dependents. Rook keeps its finalizer on the resource until they are gone,
    which protects the data from an accidental deletion.
  ja: メッセージに依存しているリソースが列挙されています。誤った削除からデータを守るため、Rook はそれらがなくなるまで finalizer を残します。
confirm:
  command: kubectl describe cephcluster -n rook-ceph
  en: >-
    Check the resource's DeletionIsBlocked condition. If the message names another kind, replace
    cephcluster with that kind.
  ja: メッセージにある種類のリソースを指定し、DeletionIsBlocked の condition を確認します。
fix:
  en: >-
    If the deletion was an accident, delete nothing more and follow "Restoring CRDs After Deletion"
    in Rook's disaster recovery guide.
  ja: 誤って削除した場合は、これ以上何も削除せず、Rook の障害復旧ガイドの「Restoring CRDs After Deletion」に従います。
then:
  - en: >-
      If it is intended, back up the data and keep the operator running. Remove the applications
      first, then their PVCs and bucket claims, then the listed dependents.
    ja: 意図した削除の場合は、データをバックアップし、Operator は動かしたままにします。アプリケーション、その PVC とバケットの要求、表示された依存リソースの順に削除します。
    risky: true
risk:
  en: >-
    Removing the dependents destroys their data. Removing the finalizer by hand can delete the Ceph
    daemons and their keys.
  ja: 依存リソースを削除すると、そのデータは失われます。ファイナライザーを手動で外すと、Ceph のデーモンとそのキーが削除されることがあります。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/reporting/reporting.go
  - https://github.com/rook/rook/issues/17059
  - https://github.com/rook/rook/issues/10714
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/disaster-recovery.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/ceph-teardown.md
examples:
  - >-
    CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed:
    CephBlockPool: [replicapool]
near_misses:
  - >-
    deleting CephCluster "rook-ceph/rook-ceph"
