title: 'verifyMount: device already mounted at'
operation: mount
persistence: unknown
confidence: certain
patterns:
  - 'verifyMount: device already mounted at'
  - 'can not mount, volume:* already mounted dev'
summary:
  en: >-
    OpenEBS LVM or ZFS refused the mount because the volume is already mounted on the node and is
    not marked as shared.
  ja: ボリュームがノード上ですでにマウントされており、共有の設定もないため、OpenEBS LVM または ZFS がマウントを拒否しました。
explanation:
  en: >-
    These drivers allow one pod per volume by default, even on the same node. A rolling update, a
    backup job or a second replica waits until the first pod is gone.
  ja: これらのドライバーは既定で、同じノード上でもボリュームごとに 1 つの Pod しか許可しません。ローリングアップデート、バックアップジョブ、2 つ目のレプリカは、先の Pod がなくなるまで待機します。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check which pods use the PVC. More than one pod under Used By confirms the cause.
  ja: Used By に複数の Pod があれば、これが原因です。
fix:
  en: Make the Deployment stop its old pod before it starts the new one.
  ja: Deployment が古い Pod を停止してから新しい Pod を起動するようにします。
  risky: true
  yaml: |
    # Deployment
    spec:
      strategy:
        type: Recreate
        rollingUpdate: null
then:
  - en: >-
      If two pods must share the volume, set spec.shared to "yes" on its LVMVolume or ZFSVolume
      instead.
    ja: 2 つの Pod でボリュームを共有する必要がある場合は、代わりに LVMVolume または ZFSVolume の spec.shared を "yes" にします。
    alternative: true
    risky: true
risk:
  en: >-
    Recreate causes downtime at each rollout. Sharing can corrupt the data of an application that
    expects a single writer.
  ja: Recreate ではロールアウトのたびに停止時間が生じます。共有すると、単一の書き込み元を前提とするアプリケーションのデータが破損することがあります。
lesson: rollout
sources:
  - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/pkg/lvm/mount.go
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/pkg/zfs/mount.go
  - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/docs/storageclasses.md
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = verifyMount:
    device already mounted at [/var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/pvc-1f0c/mount]
near_misses:
  - >-
    mount: /data: /dev/sdb already mounted on /data.
