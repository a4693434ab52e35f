operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Error retrieving region'
  - 'AWS Access Key ID and Secret Access Key are not found in AWS credentials file'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'efs-utils'
  - 'mount.efs'
  - 'Could not mount "fs-'
  - 'instance security credentials service'
summary:
  en: >-
    The EFS mount helper cannot get its region or credentials, likely because it cannot reach EC2
    instance metadata (IMDS).
  ja: EFS のマウントヘルパーがリージョンや認証情報を取得できません。EC2 インスタンスメタデータ (IMDS) に接続できない可能性があります。
explanation:
  en: >-
    efs-utils reads the region, and credentials for the iam mount option, from IMDS. Driver 1.6.0
    ran without hostNetwork, so a hop limit of 1 blocked it. Old efs-utils versions lack IMDSv2
    support, and nodes outside EC2 have no IMDS.
  ja: efs-utils は、リージョンと iam マウントオプション用の認証情報を IMDS から取得します。ドライバー 1.6.0 は hostNetwork を使わないため、ホップ制限が 1 だと接続できません。古い efs-utils は IMDSv2 に対応しておらず、EC2 以外のノードには IMDS がありません。
confirm:
  command: kubectl get daemonset efs-csi-node -n kube-system -o yaml
  en: >-
    Check the image version and that hostNetwork is true.
  ja: イメージのバージョンと、hostNetwork が true であることを確認します。
fix:
  en: >-
    Upgrade the driver and run efs-csi-node with hostNetwork. Without IMDS, set the region mount
    option, and assign an IAM role to efs-csi-node-sa.
  ja: ドライバーをアップグレードし、efs-csi-node を hostNetwork で実行する。IMDS を使えない場合は、region マウントオプションを設定し、efs-csi-node-sa に IAM ロールを割り当てます。
risk:
  en: >-
    Restarting or upgrading efs-csi-node can hang the EFS mounts on that node. Update one node at a
    time: drain it first, and uncordon it afterward.
  ja: efs-csi-node の再起動やアップグレードにより、そのノードの EFS のマウントがハングすることがあります。1 ノードずつ、先に drain してから更新し、終わったら uncordon してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1111
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/742
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1270
  - https://github.com/aws/efs-utils/issues/80
  - https://github.com/aws/efs-utils/blob/def6e74fbbe891d07212b5bcd82109d5e5b59be7/src/efs_utils_common/metadata.py
examples:
  - >-
    Error retrieving region. Please set the "region" parameter in the efs-utils configuration file.
near_misses:
  - >-
    terraform: Error retrieving region list
