operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'librados: client.*authentication error (1)'
  - 'librados: client.*authentication error (13)'
  - 'libceph: auth protocol*authentication failed'
  - '[errno 22] error connecting to the cluster'
  - 'connecting failed: rados: ret=-13,'
  - 'connecting failed: rados: ret=13,'
  - 'connecting failed: rados: ret=-1,'
  - 'connecting failed: rados: ret=1,'
overrides:
  - ceph-credentials-rejected
  - ceph-cephfs-no-mds
summary:
  en: >-
    Ceph rejected the client's login, likely because the user ID or key in the Secret is wrong.
  ja: Ceph がクライアントの認証を拒否しました。Secret のユーザー ID かキーが誤っている可能性があります。
explanation:
  en: >-
    Common mistakes are a wrong key, a key from an earlier Ceph cluster, values that were
    base64-encoded twice, and a user ID with the "client." prefix. Ceph also rejects a user that has
    no mon capabilities.
  ja: よくある原因は、キーの誤り、以前の Ceph クラスターのキー、二重に base64 エンコードされた値、"client." が付いたユーザー ID です。mon の caps がないユーザーも拒否されます。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Find the Secret's name in the StorageClass parameters, or in the PV if it was created manually.
    Then have a Ceph administrator verify the user ID and key in that Secret.
  ja: パラメーターから Secret の名前を調べます(静的な PV では PV 自体に指定があります)。その Secret のユーザー ID とキーを、Ceph の管理者に確認してもらいます。
fix:
  en: >-
    In the Secret, set the user ID without the "client." prefix. Set the key to the value that ceph
    auth get-key prints for that user. Put the values under stringData, or base64-encode them
    exactly once under data.
  ja: Secret に、"client." を付けないユーザー ID と、ceph auth get-key が出力するそのユーザーのキーを設定する。値は stringData に書くか、1 回だけ base64 エンコードして data に書きます。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/79757
  - https://github.com/eip-work/kuboard-press/issues/294
examples:
  - >-
    failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = InvalidArgument
    desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied
  - >-
    libceph: auth protocol 'cephx' mauth authentication failed: -13
  - >-
    an error occurred while running (17) ceph [-m 192.0.2.1:6789 --id YWRtaW4= fs get cephfs
    --format=json]: exit status 1: [errno 22] error connecting to the cluster
near_misses:
  - >-
    librados: client.admin authentication error (110) Connection timed out
  - >-
    mount error(13): Permission denied
