title: 'mount.nfs4: access denied by server while mounting 127.0.0.1:/'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'access denied by server while mounting'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'amazon-efs'
  - 'aws-efs'
  - 'mount.efs'
  - 'fsap-'
  - '.efs.*.amazonaws.com'
  - '"efs-'
  - 'Could not mount "fs-*:/"'
  - 'b''mount.nfs4: access denied by server while mounting 127.0.0.1:/'
summary:
  en: >-
    EFS refused the mount, likely because the file system policy does not allow this client, or the
    access point's directory is missing.
  ja: EFS がマウントを拒否しました。ファイルシステムポリシーがこのクライアントを許可していないか、アクセスポイントのディレクトリがない可能性があります。
explanation:
  en: >-
    Without the iam mount option, the client is anonymous, and a custom policy must explicitly grant
    it ClientMount. The same error occurs if an access point's root directory does not exist and the
    access point has no creation permissions. The address 127.0.0.1 is the local TLS proxy.
  ja: iam マウントオプションがないとクライアントは匿名になり、カスタムポリシーでは ClientMount の明示的な許可が必要です。アクセスポイントのルートディレクトリがなく、作成時の権限も未設定の場合も同じエラーになります。127.0.0.1 はローカルの TLS プロキシです。
confirm:
  command: aws efs describe-file-system-policy --file-system-id FILE_SYSTEM_ID
  en: >-
    Check who is allowed elasticfilesystem:ClientMount. If there is no policy, check the access
    point and the subpath. Use the PV's file system ID (FILE_SYSTEM_ID).
  ja: PV の fs- で始まる ID を指定し、elasticfilesystem:ClientMount が誰に許可されているか確認します。ポリシーがなければ、アクセスポイントとサブパスを確認します。
fix:
  en: Mount with IAM authorization.
  ja: IAM 認可を使ってマウントします。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions: [tls, iam]
then:
  - en: >-
      Let the role of efs-csi-node-sa mount the file system. If you use an access point, its root
      directory must also exist.
    ja: efs-csi-node-sa のロールにファイルシステムのマウントを許可します。アクセスポイントを使う場合は、そのルートディレクトリも存在する必要があります。
    risky: true
    command: aws iam put-role-policy --role-name ROLE_NAME --policy-name efs-mount-FILE_SYSTEM_ID --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["elasticfilesystem:ClientMount","elasticfilesystem:ClientWrite"],"Resource":"FILE_SYSTEM_ARN"}]}'
risk:
  en: Any PV in the cluster can then mount this file system.
  ja: クラスターのどの PV からも、このファイルシステムをマウントできるようになります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/280
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/505
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/347
  - https://github.com/terraform-aws-modules/terraform-aws-iam/pull/388
  - https://github.com/aws-ia/terraform-aws-eks-blueprints/issues/1197
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not mount
    "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32 Mounting
    arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: b'mount.nfs4: access
    denied by server while mounting 127.0.0.1:/'
near_misses:
  - >-
    mount.nfs: access denied by server while mounting 10.0.0.5:/export
