operation: delete
persistence: unknown
confidence: likely
patterns:
  - 'cannot uninstall Longhorn because deleting-confirmation-flag'
  - 'finalizers remaining: longhorn.io in'
  - 'Some resources are remaining: *.longhorn.io has'
summary:
  en: >-
    Longhorn's removal is stuck, likely because its uninstall job was skipped or
    deleting-confirmation-flag is not set.
  ja: Longhorn の削除が止まっています。アンインストールのジョブを実行していないか、deleting-confirmation-flag が設定されていない可能性があります。
explanation:
  en: >-
    The job refuses to run until the flag is true. If the namespace is deleted first,
    longhorn-manager is no longer there to clear the finalizers, and the namespace stays
    Terminating.
  ja: フラグが true になるまで、ジョブは実行を拒否します。先に Namespace を削除すると、ファイナライザーを処理する longhorn-manager がなくなり、Namespace は Terminating のままになります。
confirm:
  command: kubectl get volumes.longhorn.io -n longhorn-system
  en: >-
    Check that no listed volume is still needed.
  ja: 表示されるボリュームがすべて不要であることを確認します。
fix:
  en: >-
    If you still need any volume, do not change the flag or the finalizers. Only if you intend to
    remove Longhorn permanently, stop the workloads that use it, set deleting-confirmation-flag to
    true, and uninstall again. If the namespace is already Terminating, follow the troubleshooting
    section of Longhorn's uninstall guide.
  ja: 必要なボリュームが残っている場合は、フラグとファイナライザーを変更しない。Longhorn を完全に削除する場合に限り、使用中のワークロードを停止し、deleting-confirmation-flag を true にして再度アンインストールします。Namespace がすでに Terminating なら、Longhorn のアンインストールガイドのトラブルシューティングに従います。
risk:
  en: >-
    Uninstalling Longhorn deletes every Longhorn volume and its data. Back up the volumes first. If
    the removal was accidental, leave deleting-confirmation-flag unset and copy the nodes' replica
    directories.
  ja: アンインストールすると、Longhorn のすべてのボリュームとデータが削除されます。先にバックアップしてください。誤って削除を始めた場合は、フラグを設定せず、ノードのレプリカのディレクトリをコピーしてください。
implies: scale-to-zero
sources:
  - https://github.com/longhorn/longhorn/issues/3457
  - https://github.com/longhorn/longhorn/issues/5319
  - https://github.com/longhorn/longhorn/issues/8706
  - https://github.com/longhorn/longhorn/issues/10483
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/uninstall_controller.go
examples:
  - >-
    Some content in the namespace has finalizers remaining: longhorn.io in 11 resource instances
  - >-
    cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`.
near_misses:
  - >-
    setting.longhorn.io/deleting-confirmation-flag patched
