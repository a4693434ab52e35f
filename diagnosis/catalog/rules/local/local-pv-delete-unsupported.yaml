title: no deletable volume plugin matched
operation: delete
persistence: permanent
confidence: certain
patterns:
  - 'host_path deleter only supports'
  - 'no deletable volume plugin matched'
  - 'Failed to find access point for volume: fs-'
summary:
  en: >-
    The PV is Failed or stays Released because its reclaim policy is Delete, but no provisioner can
    delete its storage.
  ja: 回収ポリシーが Delete ですが、ストレージを削除できるプロビジョナーがないため、PV が Failed または Released のままになっています。
explanation:
  en: >-
    Kubernetes cannot delete the storage of a manually created local, NFS or CSI PV, or a hostPath
    outside /tmp. The PV fails when its PVC is deleted, and the data stays in place.
  ja: Kubernetes は、手動で作成した local、NFS、CSI の PV や、/tmp 以外の hostPath のストレージを削除できません。PVC が削除されると PV は Failed になりますが、データはそのまま残ります。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check whether the PV has Reclaim Policy Delete but no pv.kubernetes.io/provisioned-by
    annotation.
  ja: Reclaim Policy が Delete で、pv.kubernetes.io/provisioned-by アノテーションがないことを確認します。
fix:
  en: Set the reclaim policy to Retain.
  ja: 回収ポリシーを Retain に設定します。
  action: retain-pv
then:
  - en: >-
      To reuse the PV, clear its claimRef. Otherwise, back up what you need, delete the PV and clean
      up the storage yourself.
    ja: PV を再利用する場合は claimRef を消去します。再利用しない場合は、必要なデータをバックアップしてから PV を削除し、ストレージを手動で片付けます。
    risky: true
    action: clear-claim-ref
risk:
  en: The next PVC that binds to the PV gets the old data.
  ja: 次にこの PV にバインドされる PVC から、古いデータが見えます。
lesson: reclaim
sources:
  - https://github.com/kubernetes-retired/external-storage/issues/782
  - https://github.com/kubernetes/kubernetes/pull/13649
  - https://github.com/kubernetes-csi/csi-driver-smb/pull/572
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1207
examples:
  - >-
    Error getting deleter volume plugin for volume "local-pv-1": no deletable volume plugin matched
  - >-
    delete "efs-pv": volume deletion failed: rpc error: code = NotFound desc = Failed to find access
    point for volume: fs-0465:/shared
near_misses:
  - >-
    Reclaim Policy: Delete
