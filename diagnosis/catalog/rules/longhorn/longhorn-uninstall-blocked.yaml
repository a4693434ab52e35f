title: cannot uninstall Longhorn because deleting-confirmation-flag is set to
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
  en: Check that no listed volume is still needed.
  ja: 表示されるボリュームがすべて不要であることを確認します。
fix:
  en: >-
    If the removal was an accident, leave the flag and finalizers alone, and roll back to the last
    REVISION that helm history longhorn -n longhorn-system shows.
  ja: 誤って削除した場合は、フラグとファイナライザーには触れず、helm history longhorn -n longhorn-system に表示される最後の REVISION にロールバックします。
  command: helm rollback longhorn REVISION -n longhorn-system
then:
  - en: >-
      To remove Longhorn permanently, back up the volumes outside the cluster, and remove their
      workloads and PVCs. Then set deleting-confirmation-flag to true and uninstall again.
    ja: Longhorn を完全に削除する場合は、ボリュームをクラスターの外にバックアップし、そのワークロードと PVC を削除します。その後、deleting-confirmation-flag を true にして、もう一度アンインストールします。
    risky: true
  - en: >-
      If the namespace is already Terminating, copy the nodes' replica directories before you follow
      Longhorn's uninstall guide.
    ja: Namespace がすでに Terminating の場合は、各ノードのレプリカのディレクトリをコピーしてから、Longhorn のアンインストールガイドに従います。
risk:
  en: Uninstalling Longhorn deletes every Longhorn volume and its data.
  ja: Longhorn をアンインストールすると、すべての Longhorn ボリュームとそのデータが削除されます。
sources:
  - https://github.com/longhorn/longhorn/issues/3457
  - https://github.com/longhorn/longhorn/issues/5319
  - https://github.com/longhorn/longhorn/issues/8706
  - https://github.com/longhorn/longhorn/issues/10483
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/controller/uninstall_controller.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.13.0/deploy/uninstall/_index.md
examples:
  - >-
    Some content in the namespace has finalizers remaining: longhorn.io in 11 resource instances
  - >-
    cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`.
near_misses:
  - >-
    setting.longhorn.io/deleting-confirmation-flag patched
