title: non-retryable iSCSI login failure
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to run ISCSI login: exit status 19'
  - 'non-retryable iSCSI login failure'
summary:
  en: >-
    The iSCSI login failed, likely because the target is missing, does not allow this node, or has
    reached its session limit.
  ja: iSCSI ターゲットがログインを拒否しました。ターゲットが存在しないか、このノードや追加のセッションを受け付けていない可能性があります。
explanation:
  en: >-
    The storage system was reachable but refused the login. It may not have loaded the target (on
    TrueNAS SCALE, an extent name over 64 characters causes this), or the target's portal group or
    initiator group may exclude the node. A target that allows only one session also refuses the
    login while another node is logged in.
  ja: ストレージには到達できましたが、ログインを拒否されました。ターゲットがロードされていない(TrueNAS SCALE では、エクステント名が 64 文字を超えると発生します)か、ターゲットのポータルグループやイニシエーターグループがノードを除外している可能性があります。セッションを 1 つだけ許可するターゲットは、別のノードがログインしている間もログインを拒否します。
confirm:
  command: journalctl -u iscsid -n 50
  en: >-
    On the pod's node, read the iscsid log, which usually gives the target's reason, such as "target
    not found".
  ja: Pod のノードで実行します。通常は "target not found" など、ターゲットが返した理由が表示されます。
fix:
  en: >-
    On the storage system, check that the target exists, has a LUN and allows this node's initiator
    name, which must be unique. If a CSI driver creates the targets, check the portal group and
    initiator group IDs in its configuration. If another node is still logged in, stop the pod that
    uses the volume there so that the node logs out.
  ja: ストレージ側で、ターゲットが存在し、LUN があり、このノードのイニシエーター名(一意である必要があります)を許可していることを確認します。CSI ドライバーがターゲットを作成する場合は、その設定のポータルグループとイニシエーターグループの ID を確認します。別のノードがログインしたままなら、そこでボリュームを使っている Pod を停止してログアウトさせます。
  by_hand: [stop-pods]
risk:
  en: >-
    If another node has used this volume, check that it has unmounted the volume or is powered off
    before you let this node log in. Mounting the same ext4 or XFS filesystem on two nodes corrupts
    it.
  ja: 別のノードがこのボリュームを使っていた場合は、このノードのログインを許可する前に、元のノードがアンマウント済みか電源オフであることを確認してください。同じ ext4 や XFS のファイルシステムを 2 台のノードがマウントすると破損します。
lesson: volumes
sources:
  - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
  - https://github.com/jparklab/synology-csi/issues/52
  - https://github.com/democratic-csi/democratic-csi/issues/12
  - https://github.com/democratic-csi/democratic-csi/issues/395
  - https://github.com/jparklab/synology-csi/issues/37
  - https://github.com/democratic-csi/democratic-csi/issues/269
examples:
  - >-
    Failed to login with target iqn [iqn.2000-01.com.synology:nas.pvc-303f], err: iscsiadm:
    initiator reported error (19 - encountered non-retryable iSCSI login failure) iscsiadm: Could
    not log into all portals
  - >-
    rpc error: code = Internal desc = Failed to run ISCSI login: exit status 19
near_misses:
  - >-
    iscsiadm: initiator reported error (15 - session exists)
