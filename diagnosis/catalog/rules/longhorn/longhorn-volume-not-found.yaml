title: code = NotFound desc = volume … not found
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'code = NotFound desc = volume * not found'
context:
  - 'longhorn'
unless:
  - 'source snapshot'
summary:
  en: >-
    Longhorn has no volume for this PV, likely because the volume was deleted or the volumeHandle is
    wrong.
  ja: この PV に対応する Longhorn のボリュームがありません。削除されたか、volumeHandle が誤っている可能性があります。
explanation:
  en: >-
    A PV only refers to a Longhorn volume by name. The volume is missing if Longhorn was
    reinstalled, if only the Kubernetes objects were restored, or if a backup was restored under
    another name.
  ja: PV は Longhorn のボリュームを名前で参照しているだけです。Longhorn を再インストールした場合、Kubernetes のオブジェクトだけを復元した場合、バックアップを別の名前で復元した場合には、ボリュームが見つかりません。
confirm:
  command: kubectl get volumes.longhorn.io -n longhorn-system
  en: Check whether the PV's volumeHandle is missing from the list of Longhorn volumes.
  ja: PV の volumeHandle が一覧にないことを確認します。
fix:
  en: >-
    Restore a Longhorn backup under the name in volumeHandle. If the volume has another name, create
    a PV and PVC for it in the Longhorn UI.
  ja: Longhorn のバックアップを volumeHandle の名前で復元します。ボリュームが別の名前で存在する場合は、Longhorn の UI でその PV と PVC を作成します。
risk:
  en: >-
    Restoring a backup loses changes made after that backup. Keep any orphaned replica directories
    on the nodes, because they may hold the last copy of the data.
  ja: 復元すると、バックアップ後の変更は失われます。ノードに残っているレプリカのディレクトリは最後のコピーかもしれないため、残してください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/node_server.go
  - https://github.com/longhorn/longhorn/issues/395
examples:
  - >-
    driver.longhorn.io: AttachVolume.Attach failed for volume "data" : rpc error: code = NotFound
    desc = volume data not found
near_misses:
  - >-
    driver.longhorn.io: rpc error: code = NotFound desc = node worker-1 not found
