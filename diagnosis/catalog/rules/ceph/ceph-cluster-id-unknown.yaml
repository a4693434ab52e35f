title: failed to fetch monitor list using clusterID
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'missing configuration for cluster ID'
  - 'error fetching configuration for cluster ID'
  - 'failed to fetch monitor list using clusterID'
  - 'missing required field clusterID'
  - 'clusterID must be set'
summary:
  en: >-
    Ceph CSI has no monitor list for the clusterID, likely because it does not match any entry in
    the CSI ConfigMap.
  ja: Ceph CSI に clusterID に対応するモニターの一覧がありません。CSI の ConfigMap のどの項目とも一致していない可能性があります。
explanation:
  en: >-
    The driver looks up the clusterID in config.json of the ceph-csi-config ConfigMap. The entry may
    be missing, or the JSON invalid. In Rook, the clusterID is the CephCluster's namespace, and the
    operator writes the entry only after the monitors are up.
  ja: ドライバーは ceph-csi-config ConfigMap の config.json から clusterID を検索します。項目がないか、JSON が不正な可能性があります。Rook では clusterID は CephCluster の Namespace で、operator はモニターの起動後に項目を書き込みます。
confirm:
  command: kubectl get configmap -A --field-selector metadata.name=ceph-csi-config -o yaml
  en: >-
    Compare the clusterID values with the one in the message. Older Rook releases name the ConfigMap
    rook-ceph-csi-config.
  ja: clusterID の値をメッセージのものと比べます。古い Rook では ConfigMap の名前が rook-ceph-csi-config です。
fix:
  en: Add the clusterID from the message and the monitors' addresses to the Ceph CSI chart's values.
  ja: メッセージの clusterID とモニターのアドレスを、Ceph CSI のチャートの values に追加します。
  yaml: |
    # values.yaml
    csiConfig:
      - clusterID: CLUSTER_ID
        monitors:
          - MONITOR_ADDRESS:6789
then:
  - en: >-
      In Rook, use a StorageClass whose clusterID is the CephCluster's namespace instead, and check
      that the CephCluster is Ready.
    ja: Rook では、代わりに clusterID が CephCluster の Namespace である StorageClass を使い、CephCluster が Ready であることを確認します。
    alternative: true
values:
  CLUSTER_ID: 'configuration for cluster ID "*"'
risk:
  en: Keep the existing csiConfig entries, because provisioned volumes refer to them.
  ja: 作成済みのボリュームが参照しているため、csiConfig の既存の項目は残してください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/csiconfig.go
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/cephfs/store/volumeoptions.go
examples:
  - >-
    failed to provision volume with StorageClass "csi-rbd-sc": rpc error: code = InvalidArgument
    desc = failed to fetch monitor list using clusterID (b9127830): missing configuration for
    cluster ID "b9127830"
near_misses:
  - >-
    clusterID: rook-ceph
